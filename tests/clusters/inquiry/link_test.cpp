// A link has only the values of the user's files. It must give their answer and their steps.

#include <fmt/format.h>

#include "sim/base/random.hpp"
#include "sim/clusters/advice/subject.hpp"
#include "sim/clusters/config/settings_text.hpp"
#include "sim/clusters/inquiry/inquiry.hpp"
#include "tests/cli/program.hpp"
#include "tests/support/catch.hpp"

namespace link_test {

using namespace netsplit;
using config::Field;

struct Drawn {
  /// Names and texts.
  std::vector<std::pair<std::string, std::string>> files;
  /// The only fault, beside those that always run.
  std::string fault;
};

std::string some_of(Stream& random, std::initializer_list<const char*> lines) {
  std::string text;
  for (const char* line : lines) text += random.below(2) == 0 ? std::string(line) + "\n" : "";
  return text;
}

Drawn drawn(std::uint64_t system, Stream& random) {
  const std::uint64_t seconds = 5 + random.below(8);
  if (system == 0)
    return {
        {{"application.conf",
          fmt::format("{0}.cluster {{\ndowning-provider-class = {1}.cluster.sbr.SplitBrainResolverProvider\n"
                      "split-brain-resolver.stable-after = {2}s\n{3}}}\n",
                      seconds % 2 == 0 ? "akka" : "pekko", seconds % 2 == 0 ? "akka" : "org.apache.pekko",
                      seconds,
                      some_of(random, {"down-removal-margin = 3s",
                                       "split-brain-resolver.active-strategy = keep-oldest",
                                       "split-brain-resolver.down-all-when-unstable = off"}))}},
        "crash"};
  if (system == 1)
    return {
        {{"patroni.yml",
          "scope: shop\nname: db1\netcd3: {hosts: 'e1:2379,e2:2379,e3:2379'}\nbootstrap:\n  dcs:\n    ttl: 30\n" +
              some_of(random, {"    failsafe_mode: true", "    retry_timeout: 5", "    loop_wait: 5"})}},
        "member-cut"};
  if (system == 2)
    return {
        {{"redis.conf", "port 6379\n" + some_of(random, {"appendonly yes", "min-replicas-max-lag 5"})},
         {"sentinel.conf",
          fmt::format("sentinel monitor shop 127.0.0.1 6379 2\nsentinel down-after-milliseconds shop {}000\n",
                      seconds)}},
        "member-cut"};
  if (random.below(2) == 0) return {{{"vm.args", fmt::format("-kernel net_ticktime {}\n", seconds)}}, ""};
  return {{{"sys.config", fmt::format("[{{kernel, [{{net_ticktime, {}}}]}}].\n", seconds)}}, ""};
}

/// The parts of the answer that name no line of a file.
Json answer_of(const inquiry::Input& input, const advice::TypedFields& fields) {
  static const Registry registry = make_registry();
  inquiry::Inquiry asked(input, read_request(input.job, fields, {}), registry, {});
  REQUIRE(asked.finish());
  Json all = review_json(asked.reviews().front(), "netsplit", Language::english), kept = Json::object();
  for (const char* key : {"safe", "finding", "fix", "steps", "table"}) kept.add(key, all[key]);
  for (Json& risk : all["risks"].items())
    kept["risks"].push(Json::array({risk["says"], risk["remedy-lines"], risk["remedy-steps"]}));
  return kept;
}

void compare_with_link(std::uint64_t seed, std::uint64_t system) {
  Stream random(seed);
  const Drawn one = drawn(system, random);
  const tests::Folder folder;
  std::vector<std::string> paths;
  paths.reserve(one.files.size());
  for (const auto& [name, text] : one.files) paths.push_back(folder.file(name, text));
  INFO(one.files.front().second);
  advice::TypedFields fields{{Field::nodes, "3"}};
  if (!one.fault.empty()) {
    const Json shipped =
        json_or_text(std::string(advice::subject_of(system == 0 ? "pekko" : "postgres").catalogue()));
    const Json faults{{"faults", Json::object().add(one.fault, *shipped.at("/faults/" + one.fault))}};
    fields.emplace_back(Field::faults, folder.file("faults.json", to_json_text(faults)));
  }
  const inquiry::Input files = inquiry::read_input(inquiry::Job::review, paths, {});
  const inquiry::Input link{inquiry::Job::review,
                            config::settings_from_values(config::modelled_values(files.settings.value()))};
  CHECK(to_pretty_json(answer_of(link, fields)) == to_pretty_json(answer_of(files, fields)));
}

TEST_CASE("a link gives the answer and the steps of its files") {
  for (const std::uint64_t system : {0U, 1U, 3U}) compare_with_link(system + 1, system);
}

TEST_CASE("a link gives the answer and the steps of drawn files", "[slow]") {
  for (std::uint64_t seed = 0; seed < 16; ++seed) compare_with_link(seed + 10, seed % 4);
}

}  // namespace link_test
