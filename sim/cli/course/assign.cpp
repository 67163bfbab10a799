// netsplit assign: writes a sheet for each student, and the teacher's key.

#include "sim/grading/assign.hpp"

#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <set>
#include <sstream>

#include "sim/base/random.hpp"
#include "sim/base/say.hpp"
#include "sim/base/shell_word.hpp"
#include "sim/cli/batch/batch_flags.hpp"
#include "sim/cli/course/course_parts.hpp"
#include "sim/cli/shell/progress_bar.hpp"
#include "sim/trace/output_file.hpp"
#include "sim/words/words.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kAssignNeeds{"this flag is required", "esta opción es obligatoria"};
constexpr Text kAssignNeedsHint{"for example: assign --lessons 1..3 --students class.csv -o week-1",
                                "por ejemplo: assign --lessons 1..3 --students clase.csv -o semana-1"};
constexpr Text kAssignNoLesson{"there is no lesson {}", "no existe la lección {}"};
constexpr Text kAssignLessonsHint{"write names, or numbers from 1 to {}, as in 1,3..5",
                                  "escriba nombres, o números del 1 al {}, como en 1,3..5"};
constexpr Text kAssignNothing{"these lessons have no question and no exercise",
                              "estas lecciones no tienen preguntas ni ejercicios"};
constexpr Text kAssignOtherKey{"this is the key of another assignment", "esta es la clave de otra tarea"};
constexpr Text kAssignOtherKeyHint{"choose another folder", "elija otra carpeta"};
constexpr Text kAssignNoEntropy{"the system gives no random numbers",
                                "el sistema no proporciona números aleatorios"};
constexpr Text kAssignFirstRows{"the list begins with these columns and rows:",
                                "la lista empieza con estas columnas y filas:"};
constexpr Text kAssignClass{"The list has {0} {0:student|students}, from {1} to {2}.",
                            "La lista tiene {0} {0:estudiante|estudiantes}, de {1} a {2}."};
constexpr Text kAssignNamesake{"Several students have the same name. {0} is for participant {1}.",
                               "Varios estudiantes se llaman igual. {0} es para el participante {1}."};
constexpr Text kAssignUnlisted{
    "{0} is no longer in the list, but keeps the sheet {1}. If only the spelling has changed, correct it in key.json, and delete the new student there.",
    "{0} ya no figura en la lista, pero conserva la hoja {1}. Si solo ha cambiado la grafía, corríjala en key.json y borre allí el estudiante nuevo."};
constexpr Text kAssignPredictions{"1 point for {0} {0:prediction|predictions}",
                                  "1 punto por {0} {0:predicción|predicciones}"};
constexpr Text kAssignExercise{
    "{0} {0:point|points} for the exercise, {1:which is the same for all|in {1} versions}",
    "{0} {0:punto|puntos} por el ejercicio, {1:que es igual para todos|en {1} versiones}"};
constexpr Text kAssignWritten{
    "{0} new {0:sheet is|sheets are} in {1}. Give each student their own. Keep {2} secret. To mark the answers:",
    "Hay {0} {0:hoja nueva|hojas nuevas} en {1}. Dé a cada estudiante la suya. No comparta {2}. Para calificar las respuestas:"};

std::string required_flag(const Arguments& arguments, const std::string& flag) {
  const auto value = arguments.value(flag);
  if (!value || value->empty()) throw BadInput(flag, say(kAssignNeeds), say(kAssignNeedsHint));
  return *value;
}

std::vector<grading::Key::Lesson> assigned_lessons(const std::string& list, const course::Course& course) {
  const auto number_of = [&](const std::string& word) {
    if (const course::Lesson* named = course.find(word)) return named->number;
    for (const course::Lesson& lesson : course.lessons)
      if (word == fmt::to_string(lesson.number)) return lesson.number;
    throw BadInput("--lessons", say(kAssignNoLesson, shown(word)),
                   say(kAssignLessonsHint, course.lessons.size()));
  };
  std::set<std::size_t> numbers;
  std::istringstream words(list);
  for (std::string word; std::getline(words >> std::ws, word, ',');) {
    const std::size_t dots = word.find("..");
    const std::size_t first = number_of(word.substr(0, dots)),
                      last = dots == std::string::npos ? first : number_of(word.substr(dots + 2));
    for (std::size_t number = std::min(first, last); number <= std::max(first, last); ++number)
      numbers.insert(number);
  }
  std::vector<grading::Key::Lesson> lessons;
  for (const std::size_t number : numbers)
    if (grading::Key::Lesson lesson = grading::assigned(course.lessons[number - 1]);
        !lesson.questions.empty() || !lesson.digest.empty())
      lessons.push_back(std::move(lesson));
  if (lessons.empty()) throw BadInput("--lessons", say(kAssignNothing));
  return lessons;
}

/// An existing key stays, so that a student can join later.
grading::Key key_in(const std::filesystem::path& folder, const course::Course& course,
                    const Arguments& arguments) {
  namespace fs = std::filesystem;
  const fs::path file = fs::weakly_canonical(fs::absolute(folder / "key.json"));
  std::error_code none;
  const bool is_shipped =
      !fs::exists(course.name, none) && fs::equivalent(course::find_course(course.name), course.file, none);
  grading::Key key{file.parent_path().filename().string(),
                   is_shipped ? course.name : fs::relative(course.file, file.parent_path()).string(),
                   assigned_lessons(required_flag(arguments, "--lessons"), course)};
  if (!fs::exists(file, none)) return key;
  grading::Key old = grading::read_key(file.string());
  if (old.course != key.course ||
      !std::ranges::equal(old.lessons, key.lessons, {}, &grading::Key::Lesson::id, &grading::Key::Lesson::id))
    throw BadInput(printable(file.string()), say(kAssignOtherKey), say(kAssignOtherKeyHint));
  return old;
}

std::function<std::uint64_t()> secret_numbers(const Arguments& arguments, std::uint64_t dealt) {
  if (const auto secret = arguments.value("--secret"))
    return [base = combine(hash_name(*secret), dealt), count = std::uint64_t{0}]() mutable {
      return combine(base, ++count);
    };
  return [] {
    std::uint64_t number = 0;
    if (getentropy(&number, sizeof number) != 0) throw BadInput("assign", say(kAssignNoEntropy));
    return number;
  };
}

std::string sheet_file(const grading::Key& key, std::size_t student) {
  // A file name has at most 255 bytes.
  const std::string name = course::plain_name(key.students[student].person.name);
  return fmt::format("{:02}-{}.json", student + 1, name.size() <= 200 ? name : "student");
}

/// Shows how the list was read, and which sheets need the teacher's attention.
void print_class(const grading::Key& key, const std::vector<grading::Person>& listed,
                 const Dialogue& dialogue) {
  dialogue.write(say(kAssignClass, listed.size(), shown(listed.front().name), shown(listed.back().name)));
  const course::Roster roster(key.people());
  const auto positions = grading::find_students(key, listed);
  for (std::size_t i = 0; i < key.students.size(); ++i) {
    const grading::Person& one = key.students[i].person;
    if (roster.with_name({one.name}, course::Likeness::strict).size() > 1)
      dialogue.write(say(kAssignNamesake, sheet_file(key, i), one.participant), Ink::yellow);
    if (!std::ranges::contains(positions, std::optional(i)))
      dialogue.write(say(kAssignUnlisted, shown(one.name), sheet_file(key, i)), Ink::yellow);
  }
}

std::vector<grading::Person> listed_students(const Arguments& arguments, const Terminal& terminal,
                                             std::vector<UserText>& remarks) try {
  return grading::read_class_list(required_flag(arguments, "--students"),
                                  {arguments.value("--name-column").value_or(""),
                                   [&](const UserText& remark) { remarks.push_back(remark); }});
} catch (const grading::UncertainColumn& doubt) {
  complain(terminal, fmt::format("{}\n{}", kAssignFirstRows.in(terminal.language), doubt.first_rows));
  throw;
}

int act_on_assign(const Arguments& arguments, const Terminal& terminal) {
  const std::filesystem::path folder = required_flag(arguments, "--output");
  const course::Course course = faultless_course_called(
      arguments.words().empty() ? course::default_course() : arguments.words()[0], terminal);
  grading::Key key = key_in(folder, course, arguments);
  std::vector<UserText> remarks;
  const std::vector<grading::Person> listed = listed_students(arguments, terminal, remarks);
  const auto positions = grading::find_students(key, listed);
  std::vector<grading::Person> people;
  for (std::size_t i = 0; i < listed.size(); ++i)
    if (const auto known = positions[i]; !known) people.push_back(listed[i]);
    else if (!listed[i].participant.empty()) key.students[*known].person.participant = listed[i].participant;

  ProgressBar bar(terminal, false);
  const grading::Crew crew{jobs_of(arguments),
                           [&](std::size_t done, std::size_t all) { bar.show({done, all, done}); }};
  const std::size_t first = key.students.size();
  const std::vector<std::string> sheets =
      grading::deal(key, course, people, secret_numbers(arguments, first), crew);
  bar.clear();
  // write_file() reports a folder that could not be made.
  std::error_code ignored;
  std::filesystem::create_directories(folder / "sheets", ignored);
  for (std::size_t i = 0; i < sheets.size(); ++i)
    write_file((folder / "sheets" / sheet_file(key, first + i)).string(), sheets[i]);
  const std::string key_file = (folder / "key.json").string();
  write_file(key_file, grading::key_text(key), Readers::owner);

  const Dialogue dialogue(terminal);
  print_class(key, listed, dialogue);
  for (const UserText& remark : remarks) dialogue.write(remark, Ink::yellow);
  for (std::size_t i = 0; i < key.lessons.size(); ++i) {
    const course::Lesson& lesson = grading::lesson_of(key.lessons[i], course);
    dialogue.write(course::heading_of(lesson), Ink::bold);
    if (!key.lessons[i].questions.empty())
      dialogue.write(say(kAssignPredictions, key.lessons[i].questions.size()), Ink::plain, "  ");
    if (lesson.exercise)
      dialogue.write(say(kAssignExercise, lesson.exercise->points, grading::versions_in(key, i)), Ink::plain,
                     "  ");
  }
  dialogue.paragraph(say(kAssignWritten, sheets.size(), (folder / "sheets").string(), key_file));
  print(terminal, fmt::format("  {} grade answers --key {}{}\n", terminal.program,
                              printable(shell_file(key_file)), terminal.language_flag));
  return exit_code::as_stated;
}

}  // namespace

Command assign_command() {
  Command command;
  command.word = "assign";
  command.about = {"Make an assignment, with other numbers for each student.",
                   "Crea una tarea, con números distintos para cada estudiante."};
  command.usage = "[COURSE] [flags]";
  command.more = {
      "It writes a sheet for each student, and the key for `grade`. A second call adds sheets for new students. docs/teaching/grade.md is the guide.",
      "Escribe una hoja para cada estudiante y la clave para `grade`. Una segunda llamada añade hojas para los estudiantes nuevos. La guía está en docs/es/calificar.md."};
  command.flags = {
      {"--lessons",
       "",
       "N,…",
       {"required: the lessons, as in 1,3..5 or by name",
        "obligatoria: las lecciones, como 1,3..5 o por su nombre"}},
      {"--students",
       "",
       "FILE",
       {"required: one name per line, or Moodle's grading worksheet",
        "obligatoria: un nombre por línea, o la hoja de calificaciones de Moodle"}},
      {"--name-column",
       "",
       "TITLE",
       {"the column of the names, by its title or number. For two columns: Given,Family",
        "la columna de los nombres, por su título o su número. Para dos columnas: Nombre,Apellidos"}},
      {"--output",
       "-o",
       "FOLDER",
       {"required: the folder of the assignment", "obligatoria: la carpeta de la tarea"}},
      {"--secret",
       "",
       "WORD",
       {"for trials: the same word gives the same sheets",
        "para pruebas: la misma palabra da las mismas hojas"}},
      kProcessesFlag};
  command.exit = {"0 done, 2 wrong input", "0 hecho, 2 entrada errónea"};
  command.examples = {{"assign --lessons 1 --students docs/examples/class/students.txt -o week-1",
                       {"lesson 1 of the shipped course", "la lección 1 del curso incluido"}}};
  command.most_words = 1;
  command.act = act_on_assign;
  return command;
}

}  // namespace netsplit::cli
