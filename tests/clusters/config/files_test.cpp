// The content decides what a settings file is, and no named file is ignored.

#include <fmt/ranges.h>

#include "sim/clusters/config/settings.hpp"
#include "tests/cli/program.hpp"
#include "tests/support/catch.hpp"

namespace config_files_test {
namespace {

using namespace netsplit;
using config::SourceFile;

constexpr const char* kResolver =
    "pekko.cluster.downing-provider-class = org.apache.pekko.cluster.sbr.SplitBrainResolverProvider\n"
    "pekko.cluster.split-brain-resolver.stable-after = 40s\n";

/// Returns the parameters, or the error. KEY stands for the key of stable-after.
std::string outcome_of(const std::vector<SourceFile>& files) try {
  const tests::Folder folder;
  config::SettingsRequest request;
  for (SourceFile file : files) {
    for (auto at = file.text.find("KEY"); at != std::string::npos; at = file.text.find("KEY"))
      file.text.replace(at, 3, "pekko.cluster.split-brain-resolver.stable-after");
    request.paths.push_back(folder.file(file.path, file.text));
  }
  const config::Settings settings = config::read_settings(request);
  CHECK(settings.files.size() == files.size());
  return fmt::format("{} {}", settings.product.name(), fmt::join(settings.parameters.sets("a"), " "));
} catch (const BadInput& error) {
  return error.problems().to_text(Language::english);
}

constexpr const char* kSevenSeconds = "pekko split-brain.strategy=keep-majority split-brain.stable-after=7s";

TEST_CASE("-D flags override a file that is named before them") {
  for (const char* text :
       {"-Xmx2g\n-DKEY=7s\n# -DKEY=1s\n", "-J-DKEY=1s\r\n-J-DKEY=7s\r\n",
        "export JAVA_OPTS=\"$JAVA_OPTS \\\n  -DKEY=7s\"", "[Service]\nEnvironment=\"JAVA_OPTS=-DKEY=7s\"",
        R"(CMD ["java", "-DKEY=7 s", "-jar", "a.jar"])", "java -DKEY=\"7 seconds\" Main",
        "java -DKEY=${WAIT:-7s}", "export WAIT=\"7 s\"\njava -DKEY=$WAIT -jar a.jar \\\n -DKEY=1s",
        "env:\n- name: WAIT\n  value: 7s\n- name: JAVA_OPTS\n  value: >-\n    -Xmx1g\n    -DKEY=$(WAIT)\n"}) {
    INFO(text);
    CHECK(outcome_of({{"a.conf", kResolver}, {"vm.args", text}}) == kSevenSeconds);
  }
}

TEST_CASE("HOCON is found under any name, and inside YAML") {
  for (const char* text :
       {"KEY = 7s", "KEY: 7s",
        "apiVersion: v1\ndata:\n  application.conf: |\n    KEY = 7s\n  logback.xml: <a b=\"c\"/>\n",
        "---\nkind: Service\n---\napp:\n  config: \"KEY = 7s\\n\"\n",
        "data:\n  application.conf: |\n    KEY = 1s\n    include \"sbr\"\n  sbr.conf: |\n    KEY = 7s\n"}) {
    INFO(text);
    CHECK(outcome_of({{"rabbitmq-consumer.conf", text}, {"a.conf", kResolver}}) == kSevenSeconds);
  }
}

TEST_CASE("a file overrides the one that it includes first, in any order of the two") {
  CHECK(outcome_of({{"application.conf", kResolver}, {"prod.conf", "include \"application\"\nKEY = 7s"}}) ==
        kSevenSeconds);
}

TEST_CASE("other values do not hide net_ticktime") {
  for (const char* text : {"cluster_formation.peer_discovery_backend = k8s\nnet_ticktime = 24",
                           "a.max_queues = -1\nnet_ticktime = 24", "-name a@b\n-kernel\u00a0net_ticktime 24",
                           "export ERL_FLAGS=\"-kernel a -1 net_ticktime 24\"",
                           "import Config\nconfig :a, b: -1\nconfig :kernel, net_ticktime: 24",
                           "data:\n  sys.config: |\n    [{kernel, [{net_ticktime, 24}]}].\n"}) {
    INFO(text);
    CHECK(tests::has(outcome_of({{"20-cluster.conf", text}}), "beam.net-ticktime=24s"));
  }
  CHECK(tests::has(outcome_of({{"10-a.conf", "net_ticktime = 9"}, {"90-b.conf", "net_ticktime = 24"}}),
                   "=24s"));
  for (const char* file : {"sys.config", "template.config"})
    CHECK(config::read_settings({{tests::source_dir() + "/tests/data/terms/" + file}}).parameters.values ==
          config::Values{{config::kTickTime, "24s"}});
}

TEST_CASE("settings that are not read are refused with the cause, also beside a good file") {
  const std::pair<std::string, const char*> cases[] = {
      {"spring:\n  a: b\npekko:\n  cluster:\n    gossip-interval: 5s\n", "Spring"},
      {"name: s1\nelection-timeout: 500\n", "etcd"},
      {"ETCD_NAME=s1\n", "etcd"},
      {"-kernel net_ticktime 5", "settings of Erlang"},
      {"data:\n  a.conf: |\n    KEY = {{ .Values.wait }}\n", "template"},
      {"a: KEY = 1s\nb: KEY = 2s\n", "cannot tell which"},
      {"data:\n  application.conf: cGVra28=\n", "Base64"},
      {"a:\n  b: [\n", "not valid YAML"},
      {"a:\n  b: " + std::string(500, '['), "levels"}};
  for (const auto& [text, cause] : cases) {
    const std::string outcome = outcome_of({{"a.conf", kResolver}, {"b", text}});
    INFO(outcome);
    CHECK(tests::has(outcome, cause));
  }
  CHECK(tests::has(outcome_of({{"b", "[{a, [{b, \"c}]},\n{kernel, []}]."}}), "b:1: the closing \""));
}

}  // namespace
}  // namespace config_files_test
