# A solution of the labs store and snapshots.
Code.require_file("netsplit.ex", System.fetch_env!("NETSPLIT_MODULES"))

defmodule MyStore do
  import Netsplit
  import Netsplit.StateMachine

  def handle(:start, n), do: n

  def handle({:message, verb, client, body}, n),
    do: propose(%{n | waiting: Map.put(n.waiting, body.operation, client)}, {verb, body})

  def handle({:applied, {:get, %{operation: operation, key: key}}}, n),
    do: answer(n, :get_ok, operation: operation, value: Map.get(n.data, key, 0))

  def handle({:applied, {:put, %{operation: operation, key: key, value: value}}}, n) do
    n = if operation in n.executed, do: n, else: %{n | data: Map.put(n.data, key, value), executed: [operation | n.executed]}
    answer(n, :put_ok, operation: operation)
  end

  def handle(:take_snapshot, n), do: snapshot(n, {n.data, n.executed})
  def handle({:load_snapshot, {data, executed}}, n), do: %{n | data: data, executed: executed}

  defp answer(n, reply, body) do
    {client, waiting} = Map.pop(n.waiting, body[:operation])
    if client, do: send_to(%{n | waiting: waiting}, client, reply, body), else: n
  end
end

Netsplit.run(MyStore,
  name: "my-store",
  uses: "consensus",
  provides: "register",
  fields: [data: :map],
  state: [executed: [], waiting: %{}],
  messages: [:put, :get]
)
