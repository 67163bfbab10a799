#include "sim/scenario/latin_letters.hpp"

#include <algorithm>
#include <cstddef>
#include <iterator>

#include "sim/base/ascii.hpp"

namespace netsplit {
namespace {

struct PlainLetter {
  std::string_view plain;
  std::string_view letters;
};

/// Latin-1, Latin Extended-A, -B and Additional, the phonetic letters that languages of Africa use, and
/// ligatures. CLDR, common/transforms/Latin-ASCII.xml.
constexpr PlainLetter kPlainLetters[] = {
    {"a", "ÀÁÂÃÄÅàáâãäåĀāĂăĄąǍǎǞǟǠǡǺǻȀȁȂȃȦȧȺḀḁẚẠạẢảẤấẦầẨẩẪẫẬậẮắẰằẲẳẴẵẶặ"},
    {"ae", "ÆæǢǣǼǽ"},
    {"b", "ƀƁƂƃɃɓʙḂḃḄḅḆḇ"},
    {"c", "ÇçĆćĈĉĊċČčƇƈȻȼɕḈḉ"},
    {"d", "ÐðĎďĐđƉƊƋƌȡɖɗḊḋḌḍḎḏḐḑḒḓ"},
    {"db", "ȸ"},
    {"dz", "ǄǅǆǱǲǳʣʥ"},
    {"e", "ÈÉÊËèéêëĒēĔĕĖėĘęĚěƐȄȅȆȇȨȩɆɇɛḔḕḖḗḘḙḚḛḜḝẸẹẺẻẼẽẾếỀềỂểỄễỆệ"},
    {"f", "ƑƒḞḟ"},
    {"ff", "ﬀ"},
    {"ffi", "ﬃ"},
    {"ffl", "ﬄ"},
    {"fi", "ﬁ"},
    {"fl", "ﬂ"},
    {"g", "ĜĝĞğĠġĢģƓǤǥǦǧǴǵɠɡɢʛḠḡ"},
    {"h", "ĤĥĦħȞȟɦɧʜḢḣḤḥḦḧḨḩḪḫẖ"},
    {"hv", "ƕ"},
    {"i", "ÌÍÎÏìíîïĨĩĪīĬĭĮįİıƖƗǏǐȈȉȊȋɨɪḬḭḮḯỈỉỊị"},
    {"ij", "Ĳĳ"},
    {"j", "ĴĵǰȷɈɉɟʝ"},
    {"k", "ĶķƘƙǨǩḰḱḲḳḴḵ"},
    {"l", "ĹĺĻļĽľĿŀŁłƚȴȽɫɬɭʟḶḷḸḹḺḻḼḽ"},
    {"lj", "Ǉǈǉ"},
    {"ll", "Ỻỻ"},
    {"ls", "ʪ"},
    {"lz", "ʫ"},
    {"m", "ɱḾḿṀṁṂṃ"},
    {"n", "ÑñŃńŅņŇňŊŋƝƞǸǹȵɲɳɴṄṅṆṇṈṉṊṋ"},
    {"nj", "Ǌǋǌ"},
    {"o", "ÒÓÔÕÖØòóôõöøŌōŎŏŐőƠơǑǒǪǫǬǭǾǿȌȍȎȏȪȫȬȭȮȯȰȱṌṍṎṏṐṑṒṓỌọỎỏỐốỒồỔổỖỗỘộỚớỜờỞởỠỡỢợ"},
    {"oe", "Œœɶ"},
    {"oi", "Ƣƣ"},
    {"p", "ƤƥṔṕṖṗ"},
    {"q", "ĸʠ"},
    {"qp", "ȹ"},
    {"r", "ŔŕŖŗŘřȐȑȒȓɌɍɼɽɾʀṘṙṚṛṜṝṞṟ"},
    {"s", "ŚśŜŝŞşŠšſȘșȿʂṠṡṢṣṤṥṦṧṨṩẛẜẝ"},
    {"ss", "ßẞ"},
    {"st", "ﬅﬆ"},
    {"t", "ŢţŤťŦŧƫƬƭƮȚțȶȾʈṪṫṬṭṮṯṰṱẗ"},
    {"th", "Þþ"},
    {"ts", "ʦ"},
    {"u", "ÙÚÛÜùúûüŨũŪūŬŭŮůŰűŲųƯưǓǔǕǖǗǘǙǚǛǜȔȕȖȗɄʉṲṳṴṵṶṷṸṹṺṻỤụỦủỨứỪừỬửỮữỰự"},
    {"v", "ƲʋṼṽṾṿỼỽ"},
    {"w", "ŴŵẀẁẂẃẄẅẆẇẈẉẘ"},
    {"x", "ẊẋẌẍ"},
    {"y", "ÝýÿŶŷŸƳƴȲȳɎɏʏẎẏẙỲỳỴỵỶỷỸỹỾỿ"},
    {"z", "ŹźŻżŽžƵƶȤȥɀʐʑẐẑẒẓẔẕ"},
};

}  // namespace

std::string in_plain_letters(std::string_view utf8) {
  std::string plain;
  while (!utf8.empty()) {
    std::size_t bytes = 1;
    while (bytes < utf8.size() && (static_cast<unsigned char>(utf8[bytes]) & 0xc0) == 0x80) ++bytes;
    const std::string_view character = utf8.substr(0, bytes);
    utf8.remove_prefix(character.size());
    const auto* const known =
        std::find_if(std::begin(kPlainLetters), std::end(kPlainLetters), [&](const PlainLetter& letter) {
          return character.size() > 1 && letter.letters.contains(character);
        });
    if (known != std::end(kPlainLetters)) plain += known->plain;
    else plain += lower_case(character);
  }
  return plain;
}

}  // namespace netsplit
