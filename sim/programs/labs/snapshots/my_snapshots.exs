# The steps are in the task: netsplit lab snapshots
Code.require_file("netsplit.ex", System.fetch_env!("NETSPLIT_MODULES"))

defmodule MyStore do
  import Netsplit, warn: false
  import Netsplit.StateMachine, warn: false

  @spec handle(term, map) :: map
  # As in the lab store
  def handle(:start, n), do: n
  def handle({:message, :put, _client, %{operation: _operation, key: _key, value: _value}}, n), do: n
  def handle({:message, :get, _client, %{operation: _operation, key: _key}}, n), do: n
  def handle({:applied, _command}, n), do: n
  # Steps 1, 2
  def handle(:take_snapshot, n), do: n
  def handle({:load_snapshot, _snapshot}, n), do: n
end

Netsplit.run(MyStore,
  name: "my-store",
  uses: "consensus",
  provides: "register",
  fields: [data: :map],
  state: [],
  badge: [[cells: :data]],
  messages: [:put, :get]
)
