// The steps are in the task: netsplit lab primary-backup

import java.util.ArrayList;
import java.util.List;
import netsplit.Netsplit;

class MyPrimaryBackup extends Netsplit.Node {
  record Put(long operation, int key, int value) {}

  record Get(long operation, int key) {}

  record PutOk(long operation) {}

  record GetOk(long operation, int value) {}

  record NotPrimary(long operation, String hint) {}

  record Promote() {}

  boolean primary;
  List<Long> executed = new ArrayList<>();

  @Override
  protected void declare(Netsplit.Declaration it) {
    it.name("my-primary-backup");
    it.provides("register");
    it.field("primary");
    it.field("executed");
    it.badge("cells", "executed");
  }

  @Override
  protected void start() {
    // Step 5
    primary = me.equals(nodes.get(0));
  }

  void on(String client, Put put) {
    // Steps 1, 2
    if (!primary) send(client, new NotPrimary(put.operation(), others.get(0)));
  }

  void on(String client, Get get) {
    // Steps 1, 4
  }

  void command(Promote command) {
    // Step 3
  }

  public static void main(String[] arguments) {
    Netsplit.run(MyPrimaryBackup.class);
  }
}
