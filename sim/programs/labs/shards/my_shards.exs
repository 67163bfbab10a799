# The steps are in the task: netsplit lab shards
Code.require_file("netsplit.ex", System.fetch_env!("NETSPLIT_MODULES"))

defmodule MyShards do
  import Netsplit
  import Netsplit.StateMachine, warn: false

  @spec handle(term, map) :: map
  def handle(:start, n), do: every(%{n | group: div(Enum.find_index(n.nodes, &(&1 == n.me)), 3)}, "200ms", :poll)

  # Steps 2, 4
  def handle({:timer, :poll, _}, n),
    do: if(n.leads, do: send_to(n, "controller", :ask_configuration, number: n.configuration + 1), else: n)

  # Step 1
  def handle({:message, :configuration, _controller, %{number: _number, owners: _owners}}, n), do: n
  def handle({:message, :put, _client, %{operation: _operation, key: _key, value: _value}}, n), do: n
  def handle({:message, :get, _client, %{operation: _operation, key: _key}}, n), do: n
  # Steps 1, 2, 3, 4
  def handle({:applied, _command}, n), do: n
  # Step 5
  def handle(:take_snapshot, n), do: n
  def handle({:load_snapshot, _snapshot}, n), do: n

  @spec servers_of(map, non_neg_integer) :: [String.t()]
  def servers_of(n, group), do: Enum.slice(n.nodes, 3 * group, 3)
end

Netsplit.run(MyShards,
  name: "my-shards",
  uses: "consensus",
  provides: "sharded-register",
  fields: [configuration: :integer, owned: :list, data: :map],
  state: [group: 0],
  badge: [:configuration, [cells: :owned], [cells: :data]],
  messages: [:configuration, :put, :get],
  timers: [:poll]
)
