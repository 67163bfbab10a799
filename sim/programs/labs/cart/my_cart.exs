# The steps are in the task: netsplit lab cart
Code.require_file("netsplit.ex", System.fetch_env!("NETSPLIT_MODULES"))

defmodule MyCart do
  import Netsplit

  @spec handle(term, map) :: map
  # Step 5
  def handle(:start, n), do: every(n, "1s", :gossip)
  # Step 1
  def handle({:command, :add, %{item: _item}}, n), do: n
  # Step 2
  def handle({:command, :remove, %{item: _item}}, n), do: n
  # Steps 1, 2, 4
  def handle({:timer, :gossip, _}, n), do: n
  # Steps 1, 2, 3
  def handle({:message, :state, _peer, %{added: _added, removed: _removed}}, n), do: n
end

Netsplit.run(MyCart,
  name: "my-cart",
  fields: [cart: :map],
  state: [added: %{}, removed: []],
  badge: [[cells: :cart], [ring: :gossip]],
  messages: [:state],
  timers: [:gossip],
  commands: [add: [fields: [item: :text]], remove: [fields: [item: :text]]]
)
