# The steps are in the task: netsplit lab tsae
Code.require_file("netsplit.ex", System.fetch_env!("NETSPLIT_MODULES"))

defmodule MyTsae do
  import Netsplit

  @spec handle(term, map) :: map
  # Step 5
  def handle(:start, n) do
    nothing = Map.new(n.nodes, &{&1, 0})
    every(%{n | summaries: Map.new(n.nodes, &{&1, nothing})}, "1s", :session)
  end

  def handle({:timer, :session, _}, n), do: send_to(n, Enum.random(n.others), :summary, summaries: n.summaries, first: true)
  # Step 1
  def handle({:command, :write, %{text: _text}}, n), do: n
  # Steps 2, 3, 4
  def handle({:message, :summary, _peer, %{summaries: _summaries, first: _first}}, n), do: n
  # Step 2
  def handle({:message, :entries, _peer, %{news: _news}}, n), do: n
end

Netsplit.run(MyTsae,
  name: "my-tsae",
  fields: [content: :list, log: :list, summaries: :map],
  badge: [[cells: :content], [cells: :log], [ring: :session]],
  messages: [:summary, :entries],
  timers: [:session],
  commands: [write: [fields: [text: :text]]]
)
