/** Texts about the encryption of the tunnels between hosts. */
export const encryptionWords = {
  title: "Encryption between hosts",
  states: {
    "off": "Off. Guests' traffic crosses the network between the hosts in the clear.",
    "turning on": "Turning on. No host switches before all hosts have reached each other with WireGuard.",
    "on": "On. Guests' traffic between the hosts is encrypted with WireGuard.",
    "replacing keys": "On. The hosts are replacing their keys.",
    "turning off": "Turning off.",
  } as Readonly<Record<string, string>>,
  rotation: (days: number): string => (days === 0 ? "Keys are replaced only when you ask." : `Keys are replaced every ${days === 1 ? "day" : `${days} days`}.`),
  turnOn: "Turn on encryption",
  turnOnText: "Guests keep their connections. The hosts must reach each other on UDP ports 7447 and 7448.",
  turnOff: "Turn off encryption",
  turnOffText: "Guests keep their connections. Anybody on the network between the hosts can then read their traffic.",
  rotate: "Replace keys",
  every: "Replace keys after (days)",
  everyHelp: "0 means never.",
  columns: { host: "Host", key: "Public key", status: "Status" },
  ok: "ok",
  down: "down",
  userspace: "ok, with wireguard-go",
};
