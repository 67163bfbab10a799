// The transfer of tests/data/tcp/transfer.json on ns-3. Usage: ns3_transfer BYTES. Prints the bytes that have
// arrived.

#include <ns3/applications-module.h>
#include <ns3/core-module.h>
#include <ns3/internet-module.h>
#include <ns3/network-module.h>
#include <ns3/point-to-point-module.h>

#include <cstdint>
#include <iostream>
#include <string>

namespace {

constexpr std::uint16_t kPort = 9;

/// The settings of docs/trust/validation.md.
void configure_tcp() {
  using namespace ns3;
  constexpr std::uint32_t kSegmentBytes = 1448, kBufferBytes = 3U << 20U, kInitialWindow = 10;
  Config::SetDefault("ns3::TcpL4Protocol::SocketType", TypeIdValue(TcpNewReno::GetTypeId()));
  Config::SetDefault("ns3::TcpSocket::SegmentSize", UintegerValue(kSegmentBytes));
  Config::SetDefault("ns3::TcpSocket::InitialCwnd", UintegerValue(kInitialWindow));
  Config::SetDefault("ns3::TcpSocket::DelAckCount", UintegerValue(1));
  Config::SetDefault("ns3::TcpSocket::SndBufSize", UintegerValue(kBufferBytes));
  Config::SetDefault("ns3::TcpSocket::RcvBufSize", UintegerValue(kBufferBytes));
}

/// Connects the two nodes, and returns the address of the second one.
ns3::Ipv4Address connect(const ns3::NodeContainer& nodes) {
  using namespace ns3;
  PointToPointHelper link;
  link.SetDeviceAttribute("DataRate", StringValue("100Mbps"));
  link.SetChannelAttribute("Delay", StringValue("25ms"));
  const NetDeviceContainer devices = link.Install(nodes);
  const Ptr<RateErrorModel> loss = CreateObject<RateErrorModel>();
  loss->SetUnit(RateErrorModel::ERROR_UNIT_PACKET);
  loss->SetRate(0.01);
  devices.Get(1)->SetAttribute("ReceiveErrorModel", PointerValue(loss));
  InternetStackHelper().Install(nodes);
  return Ipv4AddressHelper("10.0.0.0", "255.255.255.0").Assign(devices).GetAddress(1);
}

}  // namespace

int main(int count, char** words) {
  using namespace ns3;
  if (count != 2) return 2;
  configure_tcp();
  NodeContainer nodes;
  nodes.Create(2);
  BulkSendHelper sender("ns3::TcpSocketFactory", InetSocketAddress(connect(nodes), kPort));
  sender.SetAttribute("MaxBytes", UintegerValue(std::stoull(words[1])));
  sender.SetAttribute("SendSize", UintegerValue(1U << 16U));
  sender.Install(nodes.Get(0));
  const PacketSinkHelper receiver("ns3::TcpSocketFactory", InetSocketAddress(Ipv4Address::GetAny(), kPort));
  const Ptr<PacketSink> sink = DynamicCast<PacketSink>(receiver.Install(nodes.Get(1)).Get(0));
  Simulator::Run();
  std::cout << sink->GetTotalRx() << '\n';
}
