#pragma once
// What each client may expect of its own reads: two session guarantees of Terry et al., "Session guarantees
// for weakly consistent replicated data", PDIS 1994. The other two, about the order of writes, cannot be
// judged from what clients see: a read in the wrong order may as well have come from an old copy.

#include <span>
#include <vector>

#include "sim/check/histories/register.hpp"

namespace netsplit {

/// A get that broke a guarantee, and the operations that show it, itself among them.
struct BrokenGuarantee {
  OperationId get;
  std::vector<OperationId> shown;
};

/// Monotonic reads: once a client has read a value of a key, it reads no older one. Found are gets by id that
/// returned what was certainly older: replaced (as in ages_of_reads) by a value that the client had read, or
/// read by the client before another one and written only once.
std::vector<BrokenGuarantee> non_monotonic_reads(std::span<const RegisterOperation> history);

/// Read your writes: once a client's write of a key is acknowledged, the client reads no older value. Found
/// are gets by id that returned what the client's put had certainly replaced, or what the client had read
/// before that put and was written only once.
std::vector<BrokenGuarantee> reads_without_own_writes(std::span<const RegisterOperation> history);

}  // namespace netsplit
