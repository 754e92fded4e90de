// A thin language client for `chartgen lsp`.
"use strict";

const { commands, window, workspace } = require("vscode");
const { CloseAction, ErrorAction, LanguageClient } = require("vscode-languageclient/node");

let client;
let pendingRestart = Promise.resolve();

const getCommand = () => workspace.getConfiguration("chartgen").get("command");

async function start() {
  const [command, ...args] = getCommand();
  // do not restart a server that never started: it would fail again, and the error is shown below
  let errorHandler;
  client = new LanguageClient(
    "chartgen",
    "chartgen",
    { command, args },
    {
      documentSelector: [
        { language: "yaml" },
        { language: "helm" },
        // by name, because their languages exist only if other extensions are installed
        { scheme: "file", pattern: "**/*.{tf,tofu,tfvars,tftpl,tpl,tmpl,gotmpl}" },
      ],
      initializationOptions: workspace.getConfiguration("chartgen"),
      synchronize: { configurationSection: "chartgen" },
      initializationFailedHandler: () => false,
      errorHandler: {
        error: (...details) => errorHandler?.error(...details) ?? { action: ErrorAction.Continue, handled: true },
        closed: () => errorHandler?.closed() ?? { action: CloseAction.DoNotRestart, handled: true },
      },
    },
  );
  try {
    await client.start();
    errorHandler = client.createDefaultErrorHandler();
  } catch (error) {
    client = undefined;
    showStartError(error.message ?? error);
  }
}

async function showStartError(reason) {
  const chosen = await window.showErrorMessage(
    "The chartgen language server failed to start. Run pip install 'chartgen[lsp]', or set " +
      `chartgen.command (${reason})`,
    "Open Settings",
  );
  if (chosen) {
    await commands.executeCommand("workbench.action.openSettings", "chartgen.command");
  }
}

async function stop() {
  const running = client;
  client = undefined;
  await running?.dispose();
}

// Restarts are serialized, because a client that is still starting cannot be stopped.
function restart() {
  pendingRestart = pendingRestart.then(stop).catch(() => undefined).then(start);
  return pendingRestart;
}

exports.activate = async (context) => {
  let command = JSON.stringify(getCommand());
  context.subscriptions.push(
    commands.registerCommand("chartgen.restart", restart),
    workspace.onDidChangeConfiguration(() => {
      const before = command;
      command = JSON.stringify(getCommand());
      // trusting a workspace also counts as a configuration change
      return command === before ? undefined : restart();
    }),
  );
  await restart();
};

exports.deactivate = stop;
