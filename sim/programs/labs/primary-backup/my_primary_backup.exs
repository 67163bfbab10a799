# The steps are in the task: netsplit lab primary-backup
Code.require_file("netsplit.ex", System.fetch_env!("NETSPLIT_MODULES"))

defmodule MyPrimaryBackup do
  import Netsplit

  @spec handle(term, map) :: map
  # Step 5
  def handle(:start, n), do: %{n | primary: n.me == hd(n.nodes)}

  def handle({:message, request, client, body}, %{primary: false} = n) when request in [:put, :get],
    do: send_to(n, client, :not_primary, operation: body.operation, hint: hd(n.others))

  # Steps 1, 2
  def handle({:message, :put, _client, %{operation: _operation, key: _key, value: _value}}, n), do: n
  # Steps 1, 4
  def handle({:message, :get, _client, %{operation: _operation, key: _key}}, n), do: n
  # Step 3
  def handle({:command, :promote, _}, n), do: n
end

Netsplit.run(MyPrimaryBackup,
  name: "my-primary-backup",
  provides: "register",
  fields: [primary: :flag, executed: :list],
  state: [data: %{}],
  badge: [[cells: :executed]],
  messages: [:put, :get],
  timers: [],
  commands: [promote: []]
)
