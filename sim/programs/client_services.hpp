#pragma once
// The ports of shipped clients that a program can serve, and their messages as JSON.

#include <string_view>
#include <vector>

#include "sim/node/registry.hpp"
#include "sim/programs/values.hpp"

namespace netsplit::programs {

struct ClientService {
  struct Request {
    std::string_view name;
    Line (*body)(const void* message);
  };
  struct Reply {
    std::string_view name;
    /// Its port among `calls`, and its position in that port.
    std::size_t port = 0, index = 0;
    /// Returns a send effect with the body and its size. Throws CheckFailed for wrong keys and values.
    Effect (*store)(const Line& body, const FindNode& find, Effects& out) = nullptr;
  };
  /// The value of "provides".
  std::string_view name;
  std::vector<PortInfo> serves, calls;
  /// In the order of the ports.
  std::vector<Request> requests{};
  std::vector<Reply> replies{};
};

const std::vector<ClientService>& client_services();

}  // namespace netsplit::programs
