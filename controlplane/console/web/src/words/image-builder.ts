export const builderWords = {
  name: "Name", status: "Status", started: "Started", save: "Save",
  pipeline: {
    title: "Image pipelines", one: "Pipeline", none: "No image pipelines. A pipeline rebuilds and tests an image on a schedule.",
    create: "Create image pipeline", text: "Each build runs your commands on a new instance, creates an AMI, and tests it on a second instance.",
    last: "Last build", next: "Next build", schedule: "Schedule", reschedule: "Edit schedule", manual: "Manual", never: "None",
    expressions: "For example, cron(0 3 1 * ? *) builds on the first day of each month.",
    run: "Run pipeline", runs: "A build starts now. If it passes its tests, its AMI is distributed like that of a scheduled build.",
    enable: "Enable", disable: "Disable", disabled: "Disabled",
    goes: (name: string) => `The pipeline ${name} is deleted, with the recipes and configurations that the console has created for it. `
      + "Running builds are canceled. Earlier builds and their AMIs stay.",
  },
  recipe: {
    title: (version: string) => `Recipe ${version}`, edit: "Edit recipe", edits: "The next build uses a new version of the recipe.",
    parent: "Parent image", noParent: "No Linux images. Get an image on the page AMIs.", components: "Components",
    parentHelp: "If it lacks qemu-guest-agent, the build must be able to download that package.",
    update: "Install updates", yes: "Yes", no: "No", none: "None",
    build: "Build commands", buildHelp: "Bash runs them as root. The build fails at the first command that fails.",
    test: "Test commands", testHelp: "They run on an instance of the new AMI. If a command fails, the AMI is deleted.",
  },
  instance: {
    profile: "Instance profile", profileHelp: "Its role needs the policy AmazonSSMManagedInstanceCore. The default is created if it does not exist.",
    type: "Instance type", typeHelp: "The default is t3.small, or t4g.small for Arm.",
    custom: "Choose a subnet", subnet: "Subnet", groups: "Security groups",
  },
  output: {
    title: "Distribution", none: "The AMIs stay in this account and region.", region: "Region", shared: "Shared with",
    share: "Share with", shareHelp: "Account IDs, or ARNs of the organization or its units, separated by commas. Enter all for every account.",
    parameter: "Parameter", parameterHelp: "It gets the ID of each tested AMI. Launch with the image ID resolve:ssm:NAME.",
    template: "Launch template", templateHelp: "It gets a new default version with each tested AMI.", noTemplate: "None",
  },
  build: {
    title: "Image builds", one: "Build", none: "No builds.", amis: "AMIs", steps: "Steps", step: "Step", stage: "Stage", instance: "Instance",
    noSteps: "The build could not begin.", cancel: "Cancel build", cancels: "The build's instance is terminated, and its AMIs are deleted.",
    goes: (name: string) => `The record of the build ${name} is deleted. Its AMIs stay.`,
  },
};
