# The steps are in the task: netsplit lab store
Code.require_file("netsplit.ex", System.fetch_env!("NETSPLIT_MODULES"))

defmodule MyStore do
  import Netsplit, warn: false
  import Netsplit.StateMachine, warn: false

  @spec handle(term, map) :: map
  # Steps 3, 4
  def handle(:start, n), do: n
  # Step 1
  def handle({:message, :put, _client, %{operation: _operation, key: _key, value: _value}}, n), do: n
  # Step 2
  def handle({:message, :get, _client, %{operation: _operation, key: _key}}, n), do: n
  # Steps 1, 2, 3
  def handle({:applied, _command}, n), do: n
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
