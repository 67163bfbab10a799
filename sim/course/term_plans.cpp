#include "sim/course/term_plans.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "sim/base/escape.hpp"
#include "sim/base/say.hpp"

namespace netsplit::course {
namespace {

constexpr Text kPlanColumns{"| week | lessons | time |", "| semana | lecciones | tiempo |"},
    kLabColumn{" lab |", " práctica |"};
constexpr Text kNotInCourse{"the course has no lesson {}", "el curso no tiene la lección {}"};
constexpr Text kNotInCourseHint{"remove it from this file", "quítela de este archivo"};
constexpr Text kInNoPlanHint{"add its name to a week", "añada su nombre a una semana"};
constexpr Text kKindOfWeek{"a list of lesson names, and of labs such as {\"lab\": \"raft\"}",
                           "una lista de nombres de lecciones, y de prácticas como {\"lab\": \"raft\"}"};
constexpr Text kKindOfLabs{"what each lab needs, by its name",
                           "lo que necesita cada práctica, por su nombre"};
constexpr Text kWeeksHelp{"the lessons of each week", "las lecciones de cada semana"},
    kLabHelp{"the name of a lab", "el nombre de una práctica"};
constexpr Text kTheLesson{"the lesson {}", "la lección {}"}, kTheLab{"the lab {}", "la práctica {}"};
constexpr Text kComesTooEarly{"{0} comes before {1}, which it needs", "{0} va antes que {1}, que necesita"};
constexpr Text kNeedIsUnplanned{"{0} needs {1}, which is not in this plan",
                                "{0} necesita {1}, que no está en este plan"};
constexpr Text kOrderHint{"move one of them to another week", "pase una de las dos a otra semana"};
constexpr Text kLabWithoutNeeds{"\"labs\" does not say what {} needs", "\"labs\" no indica qué necesita {}"};
constexpr Text kLabWithoutNeedsHint{"list its lessons there", "enumere allí sus lecciones"};
constexpr Text kLabNamesHint{"./netsplit lab lists the shipped labs",
                             "./netsplit lab enumera las prácticas incluidas"};
constexpr Text kNoEarlierPlan{"no earlier plan has the id {}", "ningún plan anterior tiene el id {}"};

constexpr std::int64_t kMostWeeks = 1000;

/// A lesson or a lab. The two can have one name.
struct PlanItem {
  bool is_lab = false;
  std::string name;
  friend auto operator<=>(const PlanItem&, const PlanItem&) = default;
  UserText words() const { return say(is_lab ? kTheLab : kTheLesson, shown(name)); }
};

/// The week and the place in it at which each item first appears.
using FirstPlaces = std::map<PlanItem, std::pair<std::int64_t, std::size_t>>;

class PlanReader {
 public:
  PlanReader(FileReader& reader, const Course& course) : reader_(reader), course_(course) {
    for (const Lesson& lesson : course.lessons)
      for (const std::size_t basis : lesson.builds_on)
        needs_[{false, lesson.name}].push_back({false, course.lessons[basis].name});
  }

  void read_labs(const Spot& labs) {
    if (!labs->is_object()) return reader_.wrong_kind(labs, kKindOfLabs);
    for (const JsonMember& member : labs->members()) {
      check_lab(Spot(labs, member), member.key);
      std::vector<PlanItem>& needs = needs_[{true, member.key}];
      each_item(Spot(labs, member), [&](const PlanItem& item) { needs.push_back(item); });
    }
  }

  TermPlan read_plan(const Spot& spot) {
    const KeyInfo keys[] = {{"id"},        {"title"},      {"about"},
                            {"continues"}, {"first-week"}, {"weeks", KeyKind::any, kWeeksHelp, true}};
    const ObjectReader object(reader_, spot, keys);
    TermPlan plan{reader_.word_at(object, "id"), reader_.text_at(object, "title"),
                  reader_.text_at(object, "about")};
    FirstPlaces places = earlier_places(object);
    std::int64_t number = 1;
    if (const auto first = object.find("first-week"))
      number = reader_.read_whole(*first, 1, kMostWeeks).value_or(1);
    reader_.each(object, "weeks", [&](const Spot& list) {
      TermPlan::Week& week = plan.weeks.emplace_back(TermPlan::Week{number++});
      each_item(list, [&](const PlanItem& item) {
        places.try_emplace(item, week.number, places.size());
        if (item.is_lab) week.labs.push_back(item.name);
        else week.lessons.push_back(course_.find(item.name));
      });
    });
    if (const auto weeks = object.find("weeks")) check_order(places, *weeks);
    if (!plan.id.empty()) by_id_[plan.id] = std::move(places);
    return plan;
  }

 private:
  bool check_lab(const Spot& spot, const std::string& name) {
    const bool exists = !find_lab(reader_, name).path.empty();
    if (!exists) reader_.mistake({}, spot, say(kNoLabFolder, shown(name)), say(kLabNamesHint));
    return exists;
  }

  void each_item(const Spot& list, const std::function<void(const PlanItem&)>& take) {
    if (!list->is_array()) return reader_.wrong_kind(list, kKindOfWeek);
    for (std::size_t i = 0; i < list->items().size(); ++i) {
      const Spot spot(list, i);
      if (spot->is_object()) {
        const KeyInfo keys[] = {{"lab", KeyKind::any, kLabHelp, true}};
        const std::string lab = reader_.word_at(ObjectReader(reader_, spot, keys), "lab");
        if (!lab.empty() && check_lab(spot, lab)) take({true, lab});
      } else if (const auto name = reader_.read_text(spot);
                 name && planned_lesson(reader_, spot, *name, course_)) {
        take({false, *name});
      }
    }
  }

  FirstPlaces earlier_places(const ObjectReader& plan) {
    const auto continued = plan.find("continues");
    if (!continued) return {};
    const std::string id = reader_.word_at(plan, "continues");
    if (const auto found = by_id_.find(id); found != by_id_.end()) return found->second;
    reader_.error(*continued, say(kNoEarlierPlan, shown(id)));
    return {};
  }

  /// A short plan may leave out a lesson that another builds on. A lab needs all of its lessons.
  void check_order(const FirstPlaces& places, const Spot& weeks) {
    for (const auto& [item, place] : places) {
      const auto needs = needs_.find(item);
      if (needs == needs_.end()) {
        if (item.is_lab)
          reader_.warning(weeks, say(kLabWithoutNeeds, item.words()), say(kLabWithoutNeedsHint));
        continue;
      }
      for (const PlanItem& need : needs->second) {
        const auto other = places.find(need);
        if (other == places.end() && item.is_lab)
          reader_.warning(weeks, say(kNeedIsUnplanned, item.words(), need.words()), say(kInNoPlanHint));
        else if (other != places.end() && place < other->second)
          reader_.warning(weeks, say(kComesTooEarly, item.words(), need.words()), say(kOrderHint));
      }
    }
  }

  FileReader& reader_;
  const Course& course_;
  std::map<PlanItem, std::vector<PlanItem>> needs_;
  std::map<std::string, FirstPlaces> by_id_;
};

}  // namespace

const Lesson* planned_lesson(FileReader& reader, const Spot& spot, std::string_view name,
                             const Course& course) {
  const Lesson* lesson = course.find(name);
  if (lesson == nullptr) reader.mistake({}, spot, say(kNotInCourse, shown(name)), say(kNotInCourseHint));
  return lesson;
}

std::vector<TermPlan> read_term_plans(FileReader& reader, const ObjectReader& file, const Course& course) {
  PlanReader plan_reader(reader, course);
  if (const auto labs = file.find("labs")) plan_reader.read_labs(*labs);
  std::vector<TermPlan> plans;
  reader.each(file, "plans", [&](const Spot& plan) { plans.push_back(plan_reader.read_plan(plan)); });
  return plans;
}

std::string term_plan_text(const TermPlan& plan, Language language) {
  const bool has_labs =
      std::ranges::any_of(plan.weeks, [](const TermPlan::Week& week) { return !week.labs.empty(); });
  std::string text = fmt::format("\n## {}\n\n", markdown_cell(plan.title.in(language)));
  if (!plan.about.empty()) text += markdown_text(plan.about.in(language)) + "\n\n";
  text += fmt::format("{}{}\n|---|---|---|{}\n", kPlanColumns.in(language),
                      has_labs ? kLabColumn.in(language) : "", has_labs ? "---|" : "");
  for (const TermPlan::Week& week : plan.weeks) {
    UserText lessons, labs;
    std::int64_t minutes = 0;
    for (const Lesson* const lesson : week.lessons) {
      lessons = joined(lessons, "; ", heading_of(*lesson));
      minutes += lesson->minutes;
    }
    for (const std::string& lab : week.labs) labs = joined(labs, "; ", both(lab));
    text += fmt::format("| {} | {} | {} |", week.number, markdown_cell(lessons.in(language)),
                        minutes == 0 ? "" : minutes_text(minutes));
    text += has_labs ? fmt::format(" {} |\n", markdown_cell(labs.in(language))) : "\n";
  }
  return text;
}

}  // namespace netsplit::course
