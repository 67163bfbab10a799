# A solution of the lab broadcast.
Code.require_file("netsplit.ex", System.fetch_env!("NETSPLIT_MODULES"))

defmodule MyBroadcast do
  import Netsplit

  @spec handle(term, map) :: map
  def handle(:start, n), do: every(%{n | delivered: n.saved[:delivered] || []}, "500ms", :resend)
  def handle({:command, :broadcast, %{text: text}}, n), do: deliver(n, [text])
  def handle({:message, :ack, peer, %{texts: texts}}, n), do: note(n, peer, texts)

  def handle({:message, :texts, peer, %{texts: texts}}, n),
    do: n |> deliver(texts) |> note(peer, texts) |> send_to(peer, :ack, texts: texts)

  def handle({:timer, :resend, _}, n) do
    for peer <- n.others, news = n.delivered -- Map.get(n.known, peer, []), news != [], reduce: n do
      next -> send_to(next, peer, :texts, texts: news)
    end
  end

  defp note(n, peer, texts), do: %{n | known: Map.update(n.known, peer, texts, &Enum.uniq(&1 ++ texts))}

  defp deliver(n, texts) do
    all = Enum.uniq(n.delivered ++ texts)
    save(%{n | delivered: all}, delivered: all)
  end
end

Netsplit.run(MyBroadcast,
  name: "my-broadcast",
  fields: [delivered: :list],
  state: [known: %{}],
  messages: [:texts, :ack],
  timers: [:resend],
  commands: [broadcast: [fields: [text: :text]]]
)
