// A node's answer in the forms in which people save it.

#include <fmt/format.h>

#include <string>

#include "sim/clusters/members_json.hpp"
#include "tests/cli/program.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

using namespace netsplit;
using namespace netsplit::clusters;
using netsplit::tests::Folder;
using netsplit::tests::text_of;

namespace {

const std::string kMembersFile = netsplit::tests::source_dir() + "/docs/examples/members/";

/// "a: a b c d e | c by a b, d by a b": the node itself, its members, and whom it does not reach.
std::string summary(const std::string& path) {
  Problems problems;
  const auto answer = read_members_file(path, problems);
  if (!answer) return problems.to_text(Language::english);
  CHECK_FALSE(problems.has_errors());
  const auto host = [](const std::string& node) { return parse_address(node)->host; };
  std::string text = host(answer->self) + ":";
  for (const MemberAnswer& m : answer->members) text += " " + host(m.node);
  text += " |";
  for (const MembersAnswer::Unreachable& u : answer->unreachable) {
    text += " " + host(u.node) + " by";
    for (const std::string& observer : u.observed_by) text += " " + host(observer);
  }
  return text;
}

std::string summary_of(const std::string& text) {
  const Folder folder;
  return summary(folder.file("answer.txt", text));
}

}  // namespace

TEST_CASE("the status of the JMX bean says the same as the answer of Management") {
  const std::string same = "a: a b c d e | c by a b d by a b e by a b";
  CHECK(summary(kMembersFile + "a.json") == same);
  CHECK(summary(kMembersFile + "cluster-status.json") == same);
  // What the script `akka-cluster` prints around it.
  CHECK(summary_of("Querying cluster status\n" + text_of(kMembersFile + "cluster-status.json") + "\n") ==
        same);
}

TEST_CASE("an answer is read with what the terminal showed around it") {
  const std::string answer = text_of(kMembersFile + "a.json"), clean = summary(kMembersFile + "a.json");
  const std::string command = "curl -s http://10.1.0.1:7626/cluster/members\n";
  const std::string progress =
      "  % Total    % Received % Xferd  Average Speed   Time    Time     Time  Current\n"
      "                                 Dload  Upload   Total   Spent    Left  Speed\n"
      "\r  0     0    0     0    0     0      0      0 --:--:-- --:--:-- --:--:--     0"
      "\r100   570    0   570    0     0   6867      0 --:--:-- --:--:-- --:--:--  6867";
  for (const std::string& before :
       {progress + "\n", progress, "$ " + command, "[root@host ~]# " + command,
        "user@host:~$ " + command + "HTTP/1.1 200 OK\r\nServer: pekko-http/1.1.0\r\n\r\n",
        std::string("*   Trying 10.1.0.1:7626...\n> GET /cluster/members HTTP/1.1\n>\n< HTTP/1.1 200 OK\n"
                    "< report-to: {\"group\": \"x\"}\n<\n{ [570 bytes data]\n")})
    for (const char* after : {"", "\n", "user@host:~$ ", "* Connection #0 to host 10.1.0.1 left intact\n"}) {
      INFO(before << "…" << after);
      CHECK(summary_of(before + answer + after) == clean);
    }
}

TEST_CASE("an error in a pasted answer has its own line, and two answers in one file are refused") {
  const std::string answer = text_of(kMembersFile + "a.json");
  CHECK(summary_of("$ curl …\n{\"selfNode\": \"x@a:1\",\n \"members\": [{\"node\": \"a\"}]}\n")
            .find("answer.txt:3: \"a\" is not an address") != std::string::npos);
  CHECK(summary_of("$ curl …\n" + answer + "\n$ curl …\n" + answer)
            .find("this file has the answers of 2 nodes. Save each answer in its own file") !=
        std::string::npos);
  CHECK(summary_of("HTTP/1.1 404 Not Found\r\n\r\n{\"message\": \"No member [x] found\"}")
            .find("this is not a list of cluster members") != std::string::npos);
  CHECK(summary_of("curl: (7) Failed to connect to 10.1.0.1 port 7626: Connection refused\n")
            .find("answer.txt: curl failed") != std::string::npos);
  std::string mixed = answer;
  mixed.insert(mixed.find('[') + 1,
               "100  1034  100  1034    0     0   168k      0 --:--:-- --:--:-- --:--:--  201k\n");
  CHECK(summary_of(mixed).find("curl -s") != std::string::npos);
}
