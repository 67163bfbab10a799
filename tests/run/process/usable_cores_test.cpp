#include "sim/run/process/usable_cores.hpp"

#include "tests/cli/program.hpp"
#include "tests/support/catch.hpp"

using namespace netsplit;
using namespace netsplit::tests;

TEST_CASE("a process uses the cores that its groups grant it, and no more than there are") {
  const Folder folder;
  CoresOf of;
  of.groups = folder.path();
  of.own = folder.file("own", "4:memory:/m\n3:cpu,cpuacct:/docker/x\n0::/pod/mine\n");
  const unsigned all = usable_cores(of);
  CHECK(all >= 1);
  folder.file("pod/mine/cpu.max", "max 100000\n");
  CHECK(usable_cores(of) == all);
  folder.file("pod/cpu.max", "50000 100000\n");
  CHECK(usable_cores(of) == 1);
  folder.file("pod/cpu.max", "100000000 100000\n");
  CHECK(usable_cores(of) == all);
  // The first version of control groups, of which a container sees the root.
  folder.file("cpu/cpu.cfs_quota_us", "100000\n");
  folder.file("cpu/cpu.cfs_period_us", "100000\n");
  CHECK(usable_cores(of) == 1);
  folder.file("cpu/cpu.cfs_quota_us", "-1\n");
  CHECK(usable_cores(of) == all);
}
