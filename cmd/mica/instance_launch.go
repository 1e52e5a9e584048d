package main

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/base64"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
)

func launchCommand() *cobra.Command {
	var f launchFlags
	c := &cobra.Command{
		Use: "launch IMAGE [NAME]", Aliases: []string{"run"}, Short: "Create and start an instance", Args: cobra.RangeArgs(1, 2),
		Long: "Create an instance and wait until it is running. IMAGE is a name from `mica image catalog`, or the name or ID\n" +
			"of an image. NAME defaults to the image's name.\n\n" +
			"The instance gets your SSH public key and its own security group. If you have no key, the command creates one.\n" +
			"If the launch fails, the command removes the instance, security group and key pair that it created.\n\n" +
			"On a machine where the package is installed but Mica has never run, the command first starts the service.",
		Example: "  mica launch debian/12 web\n" +
			"  mica launch ubuntu/24.04 db --cpus 3 --memory 6G --disk 40G --open 22,5432",
		RunE: func(cmd *cobra.Command, args []string) error {
			return runLaunch(cmd, &f, args[0], strings.Join(args[1:], ""))
		},
	}
	c.Flags().IntVarP(&f.cpus, "cpus", "c", 1, "`number` of vCPUs")
	c.Flags().StringVarP(&f.memory, "memory", "m", "", "memory `size`, such as 512M or 6G (default: 1G for each vCPU)")
	c.Flags().StringVarP(&f.disk, "disk", "d", "", "`size` of the root volume, such as 40G (default: the image's size)")
	c.Flags().StringSliceVar(&f.devices, "device", nil, "`name` of a host device that is granted to your account; can be repeated")
	c.Flags().StringVar(&f.open, "open", "22", "`ports` to open to all addresses, such as 22,80,53/udp,8000-8010,icmp, or none")
	c.Flags().StringVarP(&f.instanceType, "type", "t", "", "instance `type`, instead of --cpus and --memory")
	c.Flags().Var(archValue{&f.arch}, "arch", "CPU `architecture`: x86_64 or arm64 (default: that of --type, or of the hosts)")
	c.Flags().StringVar(&f.userData, "user-data", "", "`file` with a script or cloud-config for the first boot, or - for standard input; also --cloud-init")
	c.Flags().StringVar(&f.sshKey, "ssh-key", "", "SSH key `file` (default: ~/.ssh/id_ed25519 or ~/.ssh/id_rsa)")
	c.Flags().StringVar(&f.subnet, "subnet", "", "`ID` of the subnet (default: a subnet of the default VPC)")
	c.Flags().StringVar(&f.lan, "lan", "", "`name` of a LAN on which the instance gets a second interface")
	c.Flags().BoolVar(&f.lanOnly, "lan-only", false, "with --lan: no interface in the VPC, and so no SSH key or user data; for appliances")
	f.autoStop.addTo(c)
	c.Flags().SetNormalizeFunc(func(_ *pflag.FlagSet, name string) pflag.NormalizedName {
		if name == "cloud-init" {
			return "user-data"
		}
		return pflag.NormalizedName(name)
	})
	clientFlags(c)
	return withJSON(c)
}

// launch is one run of mica launch.
type launch struct {
	launchSpec
	cmd    *cobra.Command
	client *awsClient
	image  *launchImage
	key    *userKey
	vpc    string // empty for the default VPC

	ipv6Only bool // the subnet has no IPv4
	hasIPv6  bool // the subnet has an IPv6 block

	// undo has a function for each resource that was created, oldest first.
	undo []func(context.Context) error
}

func runLaunch(cmd *cobra.Command, f *launchFlags, image, name string) (err error) {
	l := &launch{cmd: cmd}
	if l.launchSpec, err = f.parse(cmd, name); err != nil {
		return err
	}
	if !l.lan.only {
		if l.key, err = launchKey(cmd, f.sshKey); err != nil {
			return err
		}
	}
	if l.client, err = newAWSClient(cmd); err != nil {
		if l.client, err = startFirstCloud(cmd, err); err != nil {
			return err
		}
	}
	if err := l.prepare(cmd.Context(), image); err != nil {
		return err
	}
	i, err := l.create(cmd.Context())
	if err != nil {
		return errors.Join(err, l.cleanUp())
	}
	return l.report(i, f.sshKey != "")
}

// prepare makes the checks and choices that precede the launch. The image comes late, because it may need a download.
func (l *launch) prepare(ctx context.Context, image string) (err error) {
	if l.name != "" {
		if err := l.checkName(ctx, nil); err != nil {
			return err
		}
	}
	if l.subnet != "" {
		var out struct {
			VPC      string `xml:"subnetSet>item>vpcId"`
			IPv6Only bool   `xml:"subnetSet>item>ipv6Native"`
			IPv6     string `xml:"subnetSet>item>ipv6CidrBlockAssociationSet>item>ipv6CidrBlock"`
		}
		if err := l.client.ec2(ctx, "DescribeSubnets", &out, "SubnetId.1", l.subnet); err != nil {
			return err
		}
		l.vpc, l.ipv6Only, l.hasIPv6 = out.VPC, out.IPv6Only, out.IPv6 != ""
	}
	if err := l.findLAN(ctx); err != nil {
		return err
	}
	if l.image, err = l.chooseImage(ctx, image); err != nil {
		return err
	}
	if err := l.prepareWindows(); err != nil {
		return err
	}
	if l.instanceType == "" {
		if l.instanceType, err = l.client.typeOfSize(ctx, l.cpus, l.memoryMiB, l.image.Arch, l.image.BootMode); err != nil {
			return err
		}
	}
	if l.name == "" {
		l.name, err = l.client.unusedName(ctx, nameStem(l.image.Name))
	}
	return err
}

// checkName fails if another instance has the name. Of two concurrent launches with one name, the later launch fails
// when it checks again with its own instance.
func (l *launch) checkName(ctx context.Context, own *instance) error {
	found, err := l.client.instances(ctx, namedFilter(l.name)...)
	for _, other := range found {
		if own == nil || other.ID != own.ID && !other.Launched.After(own.Launched) {
			return fmt.Errorf("the name %q is in use by %s, which is %s; choose another name", l.name, other.ID, other.State)
		}
	}
	return err
}

// unusedName returns stem, or else the first of stem-2, stem-3 and so on that no instance has.
func (c *awsClient) unusedName(ctx context.Context, stem string) (string, error) {
	all, err := c.instances(ctx, liveStates...)
	name := stem
	for n := 2; slices.ContainsFunc(all, func(i *instance) bool { return i.name() == name }); n++ {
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

// create creates the resources and waits for the instance.
func (l *launch) create(ctx context.Context) (*instance, error) {
	fmt.Fprintf(l.cmd.ErrOrStderr(), "Launching %s from %s as %s...\n", l.name, printable(l.image.Name), l.instanceType)
	// Ctrl-C does not interrupt these calls, because their responses say what has to be removed.
	calls, cancel := context.WithTimeout(context.WithoutCancel(ctx), 2*time.Minute)
	defer cancel()
	if err := l.chooseLANSubnet(calls); err != nil {
		return nil, err
	}
	keyName, group, err := l.createAccess(calls)
	if err != nil {
		return nil, err
	}
	if ctx.Err() != nil {
		return nil, context.Cause(ctx)
	}
	i, err := l.runInstance(calls, keyName, group)
	if err != nil {
		return nil, err
	}
	if err := l.checkName(ctx, i); err != nil {
		return nil, err
	}
	fmt.Fprintf(l.cmd.ErrOrStderr(), "Waiting for %s to start...\n", i.ID)
	return l.client.awaitInstance(ctx, i, "running", "pending")
}

// createAccess returns the instance's key pair and security group. An instance that is only on a LAN has no use for either.
func (l *launch) createAccess(ctx context.Context) (keyName, group string, err error) {
	if l.lan.only {
		return "", "", nil
	}
	if keyName, err = l.importKey(ctx); err != nil {
		return "", "", fmt.Errorf("cannot import your SSH key: %w", err)
	}
	if group, err = l.createGroup(ctx); err != nil {
		return "", "", fmt.Errorf("cannot create the instance's security group: %w", err)
	}
	return keyName, group, nil
}

// importKey returns the name of the key pair with the user's key, and imports the key if necessary.
func (l *launch) importKey(ctx context.Context) (string, error) {
	name := l.key.pairName()
	var out struct {
		Keys []string `xml:"keySet>item>publicKey"`
	}
	// A user who may not describe key pairs may still be allowed to import one.
	_ = l.client.ec2(ctx, "DescribeKeyPairs", &out, "KeyName.1", name, "IncludePublicKey", "true")
	if len(out.Keys) > 0 {
		if !strings.HasPrefix(out.Keys[0], l.key.text()) {
			return "", fmt.Errorf("the key pair %s contains another key than %s; delete the key pair", name, l.key.file)
		}
		return name, nil
	}
	err := l.client.ec2(ctx, "ImportKeyPair", nil, "KeyName", name, "PublicKeyMaterial", base64.StdEncoding.EncodeToString([]byte(l.key.text())))
	if apierr.Is(err, "InvalidKeyPair.Duplicate") {
		return name, nil
	}
	if err == nil {
		fmt.Fprintf(l.cmd.ErrOrStderr(), "Imported the public key of %s as the key pair %s.\n", l.key.file, name)
		l.deleteOnFailure("key pair", "DeleteKeyPair", "KeyName", name)
	}
	return name, err
}

func (l *launch) createGroup(ctx context.Context) (string, error) {
	var out struct {
		ID    string `xml:"groupId"`
		Found string `xml:"securityGroupInfo>item>groupId"`
	}
	name := "launch-" + nameStem(l.name) + "-" + strings.ToLower(rand.Text()[:6])
	err := l.client.ec2(ctx, "CreateSecurityGroup", &out, "GroupName", name, "GroupDescription", launchGroupDescription, "VpcId", l.vpc)
	if apierr.Is(err, "InvalidGroup.Duplicate") { // the name is random, so an earlier try succeeded and its response was lost
		if l.client.ec2(ctx, "DescribeSecurityGroups", &out, "Filter.1.Name", "group-name", "Filter.1.Value.1", name) == nil && out.Found != "" {
			out.ID, err = out.Found, nil
		}
	}
	if err != nil {
		return "", err
	}
	l.deleteOnFailure("security group", "DeleteSecurityGroup", "GroupId", out.ID)
	if len(l.ports) == 0 {
		return out.ID, nil
	}
	params := append(l.openRules(), "GroupId", out.ID)
	if err := l.client.ec2(ctx, "AuthorizeSecurityGroupIngress", nil, params...); !apierr.Is(err, "InvalidPermission.Duplicate") {
		return out.ID, err
	}
	return out.ID, nil // an earlier try added the rules
}

// openRules returns the parameters that open the launch's ports to all addresses of each family that the subnet has.
func (l *launch) openRules() (params []string) {
	rules := 0
	add := func(protocol string, from, to int, source, anywhere string) {
		rules++
		rule := fmt.Sprintf("IpPermissions.%d.", rules)
		params = append(params, rule+"IpProtocol", protocol, rule+"FromPort", strconv.Itoa(from), rule+"ToPort", strconv.Itoa(to), rule+source, anywhere)
	}
	for _, p := range l.ports {
		if !l.ipv6Only {
			add(p.protocol, p.from, p.to, "IpRanges.1.CidrIp", "0.0.0.0/0")
		}
		if l.hasIPv6 {
			add(strings.Replace(p.protocol, "icmp", "icmpv6", 1), p.from, p.to, "Ipv6Ranges.1.CidrIpv6", "::/0")
		}
	}
	return params
}

func (l *launch) runInstance(ctx context.Context, keyName, group string) (*instance, error) {
	params := []string{
		"ImageId", l.image.ID, "InstanceType", l.instanceType, "MinCount", "1", "MaxCount", "1", "ClientToken", rand.Text(),
		"KeyName", keyName, "UserData", base64.StdEncoding.EncodeToString(l.userData),
		"TagSpecification.1.ResourceType", "instance",
	}
	params = append(params, l.networkParams(group)...)
	tags := l.autoStop.Clone()
	tags["Name"], tags[model.TagDevices] = l.name, strings.Join(l.devices, ",")
	params = append(params, tagParams("TagSpecification.1.Tag.", tags)...)
	if l.diskGiB > 0 {
		params = append(params, "BlockDeviceMapping.1.DeviceName", l.image.RootDevice, "BlockDeviceMapping.1.Ebs.VolumeSize", strconv.Itoa(l.diskGiB))
	}
	var out struct {
		Instance instance `xml:"instancesSet>item"`
	}
	if err := l.client.ec2(ctx, "RunInstances", &out, params...); err != nil {
		if _, refused := errors.AsType[*apierr.Error](err); !refused {
			return nil, fmt.Errorf("%w; the instance may have been created, so check `mica ls`", err)
		}
		return nil, fmt.Errorf("cannot launch %s: %w", l.name, err)
	}
	l.undo = append(l.undo, func(ctx context.Context) error { return l.client.terminate(ctx, &out.Instance) })
	return &out.Instance, nil
}

func (l *launch) deleteOnFailure(kind, action, param, id string) {
	l.undo = append(l.undo, func(ctx context.Context) error {
		if err := l.client.ec2(ctx, action, nil, param, id); err != nil {
			return fmt.Errorf("%s %s was not removed: %w", kind, id, err)
		}
		return nil
	})
}

// cleanUp removes what the launch created, also after Ctrl-C.
func (l *launch) cleanUp() (err error) {
	if len(l.undo) > 0 {
		fmt.Fprintln(l.cmd.ErrOrStderr(), "The launch failed. Removing what it created...")
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(l.cmd.Context()), 3*time.Minute)
	defer cancel()
	for _, undo := range slices.Backward(l.undo) {
		err = errors.Join(err, undo(ctx))
	}
	return err
}

// report prints the result, which ends with the command to log in. ownKey says that the user chose the key file.
func (l *launch) report(i *instance, ownKey bool) error {
	if wantsJSON(l.cmd) {
		return printJSON(l.cmd, i.listed())
	}
	out := l.cmd.OutOrStdout()
	if l.reportLAN(i); l.lan.only {
		return nil
	}
	fmt.Fprintf(out, "%s is running at %s.\n", i.label(), cmp.Or(i.PublicIP, i.PrivateIP, i.IPv6))
	if l.image.isoSnapshot() != "" {
		fmt.Fprintln(out, "It boots from the CD. Install the system on the instance's Screen tab in the web console.")
		fmt.Fprintf(out, "Afterwards, remove the CD with:\n  %s\n", commandLine(l.cmd, "mica", "cd", "eject", l.name))
		return nil
	}
	if l.image.Platform == platformWindows {
		l.reportWindows(i)
		return nil
	}
	if !slices.ContainsFunc(l.ports, portRange.allowsSSH) {
		fmt.Fprintln(out, "Port 22 is closed, because --open does not list it. After you open it in the security group, log in with:")
	} else {
		fmt.Fprintln(out, "Log in with:")
	}
	login := []string{"mica", "ssh", l.name}
	if ownKey && identityFor(i.KeyName) == "" {
		login = append(login, "-i", l.key.file)
	}
	if sudoUser() != nil {
		login = append([]string{"sudo"}, login...)
	}
	fmt.Fprintf(out, "  %s\n", commandLine(l.cmd, login...))
	return nil
}
