/** Texts for Windows images and instances. */
export const windowsWords = {
  platform: "Operating system",
  platformHelp: "Automatic uses what an OVA says, and Linux for any other file. Choose Windows for its ISO or disk.",
  platforms: [{ value: "detect", label: "Automatic" }, { value: "Windows", label: "Windows" }, { value: "Linux", label: "Linux or other" }],
  remoteDesktop: (address: string) => `To use Remote Desktop, open TCP port 3389 for your own address and connect to ${address}.`,

  getPassword: "Get Windows password",
  getPasswordText: (key: string) => `Choose the private key of the key pair ${key}. Your browser decrypts the password and does not send the key anywhere.`,
  keyFile: "Private key file",
  keyFileHelp: "An RSA key in PEM or OpenSSH's format, without a passphrase.",
  password: "The password of the Administrator account, unless it was changed later:",
  notYet: "The instance has not printed a password yet. Try again after Windows has started. The image must contain the script from mica password --script.",
  notAKey: "This file is not a private key in PEM or OpenSSH's format.",
  notRSA: "This key is not an RSA key, so it is not the key of a Windows instance.",
  passphrase: "This key has a passphrase. Use mica password, which asks for the passphrase.",
  wrongKey: "This key cannot decrypt the password. Choose the private key of the instance's key pair.",
} as const;
