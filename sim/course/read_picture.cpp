// Reads the picture of a lesson, and puts words and measured values into the gaps of an SVG file.

#include <filesystem>
#include <map>

#include "sim/base/escape.hpp"
#include "sim/base/read_file.hpp"
#include "sim/base/say.hpp"
#include "sim/course/picture_check.hpp"
#include "sim/course/reader.hpp"

namespace netsplit::course {
namespace {

constexpr Text kNoPictureFile{"the picture {} cannot be read", "no se puede leer la imagen {}"};
constexpr Text kNoPictureFileHint{"put its file into the folder of the course",
                                  "ponga su archivo en la carpeta del curso"};
constexpr Text kPictureTooLarge{"the picture {} is larger than 2 MB", "la imagen {} ocupa más de 2 MB"};
constexpr Text kPictureTooLargeHint{"save it with fewer pixels", "guárdela con menos píxeles"};
constexpr Text kPictureFormat{"{} is not a picture that a lesson can show",
                              "{} no es una imagen que una lección pueda mostrar"};
constexpr Text kPictureFormatHint{"save it as PNG, JPEG, or SVG in UTF-8",
                                  "guárdela como PNG, JPEG o SVG en UTF-8"};
constexpr Text kPictureDefect{"browsers cannot draw {0}: {1}", "los navegadores no pueden mostrar {0}: {1}"};
constexpr Text kPictureGap{
    "the picture has a gap for value {}, but \"values\" has no such item",
    "la imagen tiene un hueco para el valor {}, pero \"values\" no tiene ese elemento"};
constexpr Text kPictureGapHint{"the first value is {{0}}", "el primer valor es {{0}}"};
constexpr Text kPictureFileHelp{"an SVG, PNG or JPEG file", "un archivo SVG, PNG o JPEG"};
constexpr Text kPictureSaysHelp{"what the picture shows", "lo que muestra la imagen"};
constexpr Text kKindOfPictureWords{"texts by name, as in {\"x\": \"clones\"}",
                                   "textos con nombre, como en {\"x\": \"clones\"}"};

constexpr std::uintmax_t kLargestPicture = 2'000'000;

/// Empty if the content is of no known format.
std::string_view media_type_of(std::string_view content) {
  if (content.starts_with("\x89PNG")) return "image/png";
  if (content.starts_with("\xFF\xD8\xFF")) return "image/jpeg";
  return content.contains("<svg") ? Picture::Image::kSvg : std::string_view();
}

Picture::Image read_image(FileReader& reader, const Spot& spot, const std::string& name) {
  const std::string path = reader.beside(name);
  auto bytes = read_file(path, {kLargestPicture});
  if (!bytes) {
    if (bytes.error().kind == ReadError::Kind::too_large)
      reader.error(spot, say(kPictureTooLarge, shown(name)), say(kPictureTooLargeHint));
    else reader.error(spot, say(kNoPictureFile, shown(name)), say(kNoPictureFileHint));
    return {};
  }
  Picture::Image image{.path = path, .content = std::move(*bytes)};
  image.media_type = media_type_of(image.content);
  if (image.media_type.empty()) reader.error(spot, say(kPictureFormat, shown(name)), say(kPictureFormatHint));
  return image;
}

/// Other braces stay, because style sheets have them. Returns the first number that names no value.
std::string fill_gaps(std::string& svg, const std::map<std::string, UserText>& texts, Language language) {
  constexpr std::size_t kLongestName = 60;
  std::string filled, missing;
  std::string_view rest = svg;
  for (auto at = rest.find('{'); at != std::string_view::npos; at = rest.find('{')) {
    filled += rest.substr(0, at);
    rest.remove_prefix(at + 1);
    const std::size_t end = rest.substr(0, kLongestName).find('}');
    const std::string name(rest.substr(0, end == std::string_view::npos ? 0 : end));
    if (const auto text = texts.find(name); !name.empty() && text != texts.end()) {
      // The gap may be in an attribute with single quotes.
      for (const char c : xml_escaped(text->second.in(language)))
        filled += c == '\'' ? "&apos;" : std::string(1, c);
      rest.remove_prefix(end + 1);
      continue;
    }
    if (missing.empty() && name.find_first_not_of("0123456789") == std::string::npos) missing = name;
    filled += '{';
  }
  svg = filled.append(rest);
  return missing;
}

}  // namespace

Picture read_picture(FileReader& reader, const Spot& spot, const Run& of_lesson) {
  const KeyInfo keys[] = {{"file", KeyKind::any, kPictureFileHelp, true},
                          {"says", KeyKind::any, kPictureSaysHelp, true},
                          {"words"},
                          {"values"}};
  const ObjectReader object(reader, spot, keys);
  Picture picture;
  picture.says = reader.text_at(object, "says");
  std::map<std::string, UserText> texts;
  if (const auto words = object.find("words"); words && !(*words)->is_object())
    reader.wrong_kind(*words, kKindOfPictureWords);
  else if (words)
    for (const JsonMember& member : (*words)->members())
      texts[member.key] = in_both_languages(reader.read_user_text(Spot(*words, member)));
  reader.each(object, "values", [&](const Spot& value) {
    const std::string gap =
        to_text(Quantity{Unit::none, static_cast<std::int64_t>(picture.measurements.size())});
    picture.measurements.push_back(read_measurement(reader, value, of_lesson));
    texts[gap] = quantity_words(picture.measurements.back().value);
  });
  const std::size_t errors = reader.errors();
  const UserText file = reader.text_at(object, "file");
  for (const Language language : {Language::english, Language::spanish}) {
    if (!object.find("file") || reader.errors() != errors) break;
    Picture::Image& image = language == Language::english ? picture.english : picture.spanish;
    image = read_image(reader, *object.find("file"), file.in(language));
    if (image.media_type == Picture::Image::kSvg) {
      if (const std::string missing = fill_gaps(image.content, texts, language); !missing.empty())
        reader.error(spot, say(kPictureGap, missing), say(kPictureGapHint));
      image.content = completed_svg(std::move(image.content));
    }
    const UserText defect =
        image.media_type.empty() || picture.english.defect ? UserText{} : defect_of(image);
    if (defect.empty()) continue;
    const UserText message = say(kPictureDefect, shown(file.in(language)), defect);
    reader.warning(spot, message);
    image.defect = problem_of(of_lesson, message);
  }
  return picture;
}

}  // namespace netsplit::course
