/** The texts of the manual's pages, and of the page about the command line. */
export const helpWords = {
  contents: "All topics",
  onThisPage: "On this page",
  install: "1. Install mica",
  program: (architecture: string, size: string) => `This server's own program is also the client. It runs on Linux with ${architecture} (${size}).`,
  download: "Download mica",
  licenses: "Licences and notices",
  noLicenses: "This server was installed without the program's licences and notices. Ask the operator for them before you pass the program on.",
  otherSystems: "Other systems",
  signIn: "2. Sign in",
  signInText: "The command opens this console for your approval. It writes the profile “mica”, which lasts up to twelve hours.",
  aws: "3. Use the AWS CLI",
  awsText: "The AWS CLI, the SDKs and Terraform use the same profile.",
  ownKey: "With your own access key",
  ownKeyText: "Set these variables for a client that does not use the profile.",
  downloadCA: "Download CA certificate",
  caText: "Clients need the CA unless this cloud has a certificate that they already trust.",
};
