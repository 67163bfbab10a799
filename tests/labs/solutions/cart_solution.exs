# A solution of the lab cart.
Code.require_file("netsplit.ex", System.fetch_env!("NETSPLIT_MODULES"))

defmodule MyCart do
  import Netsplit

  @spec handle(term, map) :: map
  def handle(:start, n), do: n |> merge(n.saved[:added] || %{}, n.saved[:removed] || []) |> every("1s", :gossip)
  def handle({:command, :add, %{item: item}}, n), do: merge(n, %{"#{n.me}#{map_size(n.added)}" => item}, [])
  def handle({:command, :remove, %{item: item}}, n), do: merge(n, %{}, Map.get(n.cart, item, []))
  def handle({:timer, :gossip, _}, n), do: send_to(n, n.others, :state, added: n.added, removed: n.removed)
  def handle({:message, :state, _peer, state}, n), do: merge(n, state.added, state.removed)

  defp merge(n, added, removed) do
    {added, removed} = {Map.merge(n.added, added), Enum.uniq(n.removed ++ removed)}
    cart = added |> Map.drop(removed) |> Enum.group_by(&elem(&1, 1), &elem(&1, 0))
    save(%{n | added: added, removed: removed, cart: cart}, added: added, removed: removed)
  end
end

Netsplit.run(MyCart,
  name: "my-cart",
  fields: [cart: :map],
  state: [added: %{}, removed: []],
  messages: [:state],
  timers: [:gossip],
  commands: [add: [fields: [item: :text]], remove: [fields: [item: :text]]]
)
