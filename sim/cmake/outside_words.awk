# Warns of words that let the outside world into a protocol, so that two runs of one seed differ. The build runs it over
# sim/protocols when a file there has changed. docs/trust/determinism.md says which hole each of them is.

function warn(found, instead) {
  sub(/\($/, "", found)
  printf "%s:%d: warning: netsplit: %s: two runs of one seed would differ; use %s\n", FILENAME, FNR, found, instead
}

# Says the word of the list that stands by itself in the line.
function look(words, instead,    list, n, i, at, before, after) {
  n = split(words, list, " ")
  for (i = 1; i <= n; ++i) {
    at = index(line, list[i])
    if (at == 0) continue
    before = substr(line, at - 1, at > 1 ? 1 : 0)
    after = substr(line, at + length(list[i]), 1)
    if (before ~ /[A-Za-z0-9_]/ || (list[i] ~ /[a-z0-9_]$/ && after ~ /[A-Za-z0-9_]/)) continue
    warn(list[i], instead)
  }
}

{
  line = $0
  gsub(/"([^"\\]|\\.)*"/, "\"\"", line)
  sub(/\/\/.*/, "", line)
  look("rand( srand( drand48( random_device mt19937 mt19937_64 minstd_rand default_random_engine", "ctx.random()")
  look("std::shuffle std::sample uniform_int_distribution uniform_real_distribution normal_distribution exponential_distribution bernoulli_distribution poisson_distribution", "ctx.random() and sim/base/law.hpp")
  look("system_clock steady_clock high_resolution_clock gettimeofday clock_gettime time(nullptr) time(NULL) time(0)", "ctx.now()")
  look("unordered_map unordered_set unordered_multimap unordered_multiset", "std::map or a vector: their order is everywhere the same")
  look("std::hash", "hash_name() of sim/base/fingerprint.hpp")
  look("getenv this_thread::get_id", "a parameter in Config")
  if (line ~ /(map|set)<[^,>]*\*/) warn("a map or set ordered by address", "NodeId or another number as its key")
  if (line ~ /(^|[^A-Za-z0-9_])(static|thread_local) [^(=;{]*[=;{]/ && line !~ /const/ && line !~ /static_assert/)
    warn("a static variable, which outlives its run", "a member of the protocol")
}
