// The steps are in the task: netsplit lab broadcast

import java.util.ArrayList;
import java.util.List;
import netsplit.Netsplit;

class MyBroadcast extends Netsplit.Node {
  record Broadcast(String text) {}

  record Texts(List<String> texts) {}

  record Ack(List<String> texts) {}

  List<String> delivered = new ArrayList<>();

  @Override
  protected void declare(Netsplit.Declaration it) {
    it.name("my-broadcast");
    it.field("delivered");
    it.badge("cells", "delivered");
    it.badge("ring", "resend");
  }

  @Override
  protected void start() {
    // Step 5
    every("500ms", "resend");
  }

  void command(Broadcast command) {
    // Step 1
  }

  void on(String peer, Texts message) {
    // Steps 1, 2
  }

  void on(String peer, Ack message) {
    // Step 2
  }

  void timerResend() {
    // Steps 2, 3, 4
  }

  public static void main(String[] arguments) {
    Netsplit.run(MyBroadcast.class);
  }
}
