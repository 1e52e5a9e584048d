package instance

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/base64"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/ami"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/client/recipe"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/ptr"
)

func launchCommand(here Machine) *cobra.Command {
	var f launchFlags
	c := &cobra.Command{
		Use: "launch IMAGE [NAME]", Aliases: []string{"run"}, Short: "Create and start an instance",
		Args: cobra.RangeArgs(1, 2),
		Long: "Create an instance and wait until it is running. IMAGE is a name from `mica image catalog`, or the name or ID\n" +
			"of an image. NAME defaults to the image's name.\n\n" +
			"The instance gets your SSH public key and its own security group. If you have no key, the command creates one.\n" +
			"If the launch fails, the command removes the instance, security group and key pair that it created.\n\n" +
			"A Windows image gets 2 vCPUs, 4G of memory and a disk of at least 64G, unless you choose other sizes.\n\n" +
			"On a machine where the package is installed but Mica has never run, the command first starts the service.",
		Example: "  mica launch debian/12 web\n" +
			"  mica launch ubuntu/24.04 db --cpus 3 --memory 6G --disk 40G --open 22,5432\n" +
			"  mica launch debian/12 worker --count 3 --tag env=test",
		RunE: func(cmd *cobra.Command, args []string) error {
			return runLaunch(cmd, here, &f, args[0], strings.Join(args[1:], ""))
		},
	}
	c.Flags().IntVarP(&f.cpus, "cpus", "c", 1, "`number` of vCPUs")
	c.Flags().StringVarP(&f.memory, "memory", "m", "", "memory `size`, such as 512M or 6G (default: 1G for each vCPU, or the image's minimum)")
	c.Flags().StringVarP(&f.disk, "disk", "d", "", "`size` of the root volume, such as 40G (default: the image's size)")
	c.Flags().StringSliceVar(&f.devices, "device", nil,
		"`name` of a host device that is granted to your account; can be repeated")
	c.Flags().StringVar(&f.open, "open", "22",
		"`ports` to open to all addresses, such as 22,80,53/udp,8000-8010,icmp, or none")
	c.Flags().StringVarP(&f.instanceType, "type", "t", "", "instance `type`, instead of --cpus and --memory")
	c.Flags().Var(ami.ArchValue{Name: &f.arch}, "arch",
		"CPU `architecture`: x86_64 or arm64 (default: that of --type, or of the hosts)")
	c.Flags().StringVar(&f.userData, "user-data", "",
		"`file` with a script or cloud-config for the first boot, or - for standard input; also --cloud-init")
	c.Flags().StringVar(&f.sshKey, "ssh-key", "", "SSH key `file` (default: ~/.ssh/id_ed25519 or ~/.ssh/id_rsa)")
	c.Flags().StringVar(&f.role, "role", "", "`name` of an IAM role or instance profile; "+recipe.ManagedRole+
		" allows Run Command, and is created if it is missing")
	c.Flags().BoolVar(&f.fast, "fast-launch", false,
		"let later launches of this image and size resume from a saved guest, in seconds; for images from mica image build debian")
	c.Flags().BoolVar(&f.watchdog, "watchdog", false, "add a watchdog device, which resets the guest when its watchdog service stops responding")
	c.Flags().StringVar(&f.requirements, "requirements", "",
		"`list` that overrides the image's requirements, such as memory=512M,usb-drivers=included")
	c.Flags().StringVar(&f.subnet, "subnet", "", "`name` or ID of the subnet (default: a subnet of the default VPC)")
	c.Flags().StringVar(&f.lan, "lan", "", "`name` of a LAN on which the instance gets a second interface")
	c.Flags().BoolVar(&f.lanOnly, "lan-only", false,
		"with --lan: no interface in the VPC, and so no SSH key or user data; for appliances")
	c.Flags().IntVarP(&f.count, "count", "n", 0,
		"`number` of instances, which share a security group and get the free names from NAME-1 upward; --json then prints an array")
	c.Flags().StringArrayVar(&f.tags, "tag", nil, "`tag` of the instance, as KEY=VALUE; can be repeated")
	f.autoStop.addTo(c)
	for _, other := range []string{"watchdog", "device", "lan"} { // such instances always boot
		c.MarkFlagsMutuallyExclusive("fast-launch", other)
	}
	c.Flags().SetNormalizeFunc(func(_ *pflag.FlagSet, name string) pflag.NormalizedName {
		return pflag.NormalizedName(cli.Either(name == "cloud-init", "user-data", name))
	})
	return cli.WithJSON(cli.WithProfile(c))
}

// launch is one run of mica launch.
type launch struct {
	launchSpec
	cmd   *cobra.Command
	api   *cli.API
	image *gen.Image
	key   *userKey
	vpc   string   // empty for the default VPC
	names []string // of the instances, with --count

	ipv6Only bool // the subnet has no IPv4
	hasIPv6  bool // the subnet has an IPv6 block
}

func runLaunch(cmd *cobra.Command, here Machine, f *launchFlags, image, name string) (err error) {
	l := &launch{cmd: cmd}
	if l.launchSpec, err = f.parse(cmd, name); err != nil {
		return err
	}
	if !l.lan.only {
		if l.key, err = launchKey(cmd, f.sshKey); err != nil {
			return err
		}
	}

	if l.api, err = cli.NewAPI(cmd); err != nil && here.StartCloud != nil {
		l.api, err = here.StartCloud(cmd, err)
	}
	if err != nil {
		return err
	}

	if err := l.prepare(cmd.Context(),
		ami.Query{Name: image, Arch: l.arch, InstanceType: l.instanceType, GetHere: here.GetImage}); err != nil {
		return err
	}
	all, err := l.create(cmd.Context())
	if err != nil {
		return err
	}
	if l.count > 0 {
		return l.reportAll(all, f.sshKey != "")
	}
	return l.report(all[0], f.sshKey != "")
}

// prepare makes the checks and choices that precede the launch. The image comes late, because it may need a download.
func (l *launch) prepare(ctx context.Context, image ami.Query) (err error) {
	if l.name != "" && l.count == 0 {
		if err := recipe.CheckName(ctx, l.api.Client, l.name, nil); err != nil {
			return err
		}
	}
	if l.subnet, err = l.api.SubnetID(ctx, l.subnet); err != nil {
		return err
	}
	if l.subnet != "" {
		out, err := client.Do(ctx, l.api.Client, &gen.DescribeSubnetsRequest{SubnetIds: []string{l.subnet}})
		if err != nil {
			return err
		}
		for _, s := range out.Subnets {
			l.vpc, l.ipv6Only = *s.VpcId, ptr.Val(s.Ipv6Native)
			l.hasIPv6 = slices.ContainsFunc(s.Ipv6CidrBlockAssociationSet, func(a *gen.SubnetIpv6CidrBlockAssociation) bool {
				return *a.Ipv6CidrBlockState.State == "associated" // a removed block stays listed for a while
			})
		}
	}
	if err := l.findLAN(ctx); err != nil {
		return err
	}

	if l.image, err = ami.Choose(l.cmd, l.api, image); err != nil {
		return err
	}
	if err := l.prepareWindows(); err != nil {
		return err
	}
	if l.count > 0 {
		l.name = cmp.Or(l.name, nameStem(ptr.Val(l.image.Name)))
		if l.names, err = numberedNames(ctx, l.api, l.name, l.count); err != nil {
			return err
		}
	} else if l.name == "" {
		if l.name, err = unusedName(ctx, l.api, nameStem(ptr.Val(l.image.Name))); err != nil {
			return err
		}
	}
	return l.fitImage(ctx)
}

// unusedName returns stem, or else the first of stem-2, stem-3 and so on that no instance has.
func unusedName(ctx context.Context, c *cli.API, stem string) (string, error) {
	all, err := c.Instances(ctx, client.Live())
	name := stem
	for n := 2; slices.ContainsFunc(all, func(i *gen.Instance) bool { return client.Name(i) == name }); n++ {
		name = fmt.Sprintf("%s-%d", stem, n)
	}
	return name, err
}

var unsafeInName = regexp.MustCompile(`[^A-Za-z0-9._]+`)

// nameStem reduces text to a short name that needs no quotes and is valid for any resource.
func nameStem(text string) string {
	stem := unsafeInName.ReplaceAllString(text, "-")
	return cmp.Or(strings.Trim(stem[:min(len(stem), 60)], "-"), "instance")
}

// create creates the resources and waits for the instances.
func (l *launch) create(ctx context.Context) ([]*gen.Instance, error) {
	l.cmd.PrintErrf("Launching %s from %s as %s...\n",
		cmp.Or(summarize(l.names), l.name), cli.Printable(ptr.Val(l.image.Name)), l.instanceType)
	if err := l.chooseLANSubnet(ctx); err != nil {
		return nil, err
	}

	all, err := recipe.Launch(ctx, l.api.Client, l.options(), cli.Steps(l.cmd))
	if err != nil && len(all) > 0 {
		return nil, fmt.Errorf("the instances are running, but not all of them got their names; use `mica rename`: %w", err)
	}
	return all, err
}

// tags returns the instance's tags. Those without a value are not sent.
func (l *launch) tags() model.Tags {
	tags := l.autoStop.Clone()
	tags["Name"], tags[model.TagDevices], tags[model.TagRequirements] = l.name, strings.Join(l.devices, ","), l.requirements
	if l.count > 0 {
		tags["Name"] = l.names[0] // until each instance gets its own name
	}
	if l.watchdog {
		tags[model.TagWatchdog] = model.WatchdogReset
	}
	return tags
}

func (l *launch) options() recipe.LaunchOptions {
	count := int64(max(l.count, 1))
	request := &gen.RunInstancesRequest{
		ImageId: l.image.ImageId, InstanceType: &l.instanceType, MinCount: &count, MaxCount: &count,
		UserData:          ptr.NonZero(base64.StdEncoding.EncodeToString(l.userData)),
		TagSpecifications: client.TagSpecs("instance", l.tags()),
	}
	request.TagSpecifications[0].Tags = append(request.TagSpecifications[0].Tags, l.userTags...)
	l.addNetwork(request)
	if l.diskGiB > 0 {
		root := &gen.EbsBlockDevice{VolumeSize: new(int64(l.diskGiB)), DeleteOnTermination: new(deletesRoot(l.image))}
		request.BlockDeviceMappings = []*gen.BlockDeviceMapping{{DeviceName: l.image.RootDeviceName, Ebs: root}}
	}

	o := recipe.LaunchOptions{Request: request, Role: l.role, UniqueName: l.name, Wait: true, Fast: l.fast}
	if l.count > 0 {
		o.UniqueName, o.Names = "", l.names
	}
	if !l.lan.only { // an instance that is only on a LAN has no use for a key pair or a security group
		request.KeyName, o.Key = new(l.key.pairName()), &recipe.LaunchKey{Text: l.key.text(), Source: l.key.file}
		o.Group = &recipe.LaunchGroup{
			Name:        "launch-" + nameStem(l.name) + "-" + strings.ToLower(rand.Text()[:6]),
			Description: launchGroupDescription,
			VPC:         l.vpc, Ports: l.ports, IPv4: !l.ipv6Only, IPv6: l.hasIPv6,
		}
	}
	return o
}

// report prints the result, which ends with the command to log in. ownKey says that the user chose the key file.
func (l *launch) report(i *gen.Instance, ownKey bool) error {
	if cli.WantsJSON(l.cmd) {
		return cli.PrintJSON(l.cmd, listInstance(i))
	}
	out := l.cmd.OutOrStdout()
	l.reportLAN(i)
	if l.lan.only {
		return nil
	}
	fmt.Fprintf(out, "%s is running at %s.\n", client.Label(i), mainAddress(i))
	if ami.ISOSnapshot(l.image) != "" {
		fmt.Fprintln(out, "It boots from the CD. Install the system on the instance's Screen tab in the web console.")
		fmt.Fprintf(out, "Afterwards, remove the CD with:\n  %s\n",
			cli.CommandLine(l.cmd, "mica", "cd", "eject", l.name))
		return nil
	}
	if ptr.Val(l.image.Platform) == model.PlatformWindows {
		l.reportWindows(i)
		return nil
	}
	if !slices.ContainsFunc(l.ports, allowsSSH) {
		fmt.Fprintln(out,
			"Port 22 is closed, because --open does not list it. After you open it with `mica port open`, log in with:")
	} else {
		fmt.Fprintln(out, "Log in with:")
	}
	fmt.Fprintf(out, "  %s\n", l.loginCommand(ownKey && identityFor(ptr.Val(i.KeyName)) == "", "ssh", l.name))
	return nil
}

// loginCommand returns the command line of a mica command that needs the launch's private key.
func (l *launch) loginCommand(nameKey bool, words ...string) string {
	if nameKey {
		words = append(words, "-i", l.key.file)
	}
	return cli.Either(cli.SudoUser() != nil, "sudo mica ", "mica ") + cli.CommandLine(l.cmd, words...)
}

// deletesRoot reports whether an image's root volume is deleted with its instance.
func deletesRoot(image *gen.Image) bool {
	for _, m := range image.BlockDeviceMappings {
		if m.Ebs != nil && ptr.Val(m.DeviceName) == ptr.Val(image.RootDeviceName) {
			return ptr.Or(m.Ebs.DeleteOnTermination, true)
		}
	}
	return true
}
