package instance

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/compute/runlimit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/base/units"
)

// autoStopFlags are the flags that mica launch and mica auto-stop share.
type autoStopFlags struct{ expires, maxRunTime, onExpiry, idleStop string }

func (f *autoStopFlags) addTo(c *cobra.Command) {
	c.Flags().StringVar(&f.expires, "expires", "",
		"expire at this local `time`, such as 2030-06-30T18:00, or after a duration, such as 3d")
	c.Flags().StringVar(&f.maxRunTime, "max-run-time", "", "expire this `duration` after each start, such as 8h")
	c.Flags().StringVar(&f.onExpiry, "on-expiry", "",
		"`action` when the instance expires: stop (the default) or terminate")
	c.Flags().StringVar(&f.idleStop, "idle-stop", "",
		"stop the instance when it was idle for this `duration`, such as 30m")
	cli.CompleteFlag(c, "on-expiry", cli.Choices("stop", "terminate"))
}

// tags returns a tag for each flag that was given. Its value is empty if the flag removes the limit.
func (f *autoStopFlags) tags(now time.Time) (model.Tags, error) {
	tags := model.Tags{}
	if f.expires != "" {
		at, err := runlimit.ParseTime(f.expires, now.Location())
		if d, _ := runlimit.ParseDuration(f.expires); d > 0 {
			at = now.Add(d)
		} else if err != nil {
			return nil, fmt.Errorf("invalid --expires %q: %w, or a duration such as 3d", f.expires, err)
		}
		tags[model.TagExpiresAt] = ""
		if !at.IsZero() {
			tags[model.TagExpiresAt] = at.UTC().Format(time.RFC3339)
		}
	}
	for _, x := range []struct{ flag, text, tag string }{
		{"--max-run-time", f.maxRunTime, model.TagMaxRunTime}, {"--idle-stop", f.idleStop, model.TagIdleStop},
	} {
		if d, err := runlimit.ParseDuration(x.text); err != nil {
			return nil, fmt.Errorf("invalid %s %q: %w", x.flag, x.text, err)
		} else if x.text != "" {
			tags[x.tag] = units.FormatDuration(d)
		}
	}
	if f.onExpiry != "" {
		tags[model.TagExpiryAction] = f.onExpiry
	}
	_, err := runlimit.FromTags(tags)
	return tags, err
}

func autoStopCommand() *cobra.Command {
	var f autoStopFlags
	c := cli.WithJSON(&cobra.Command{
		Use: "auto-stop INSTANCE", Short: "Show or set when an instance expires or stops for being idle",
		Args: cobra.ExactArgs(1),
		Long: "Show or set the tags mica:expires-at, mica:max-run-time, mica:expiry-action and mica:idle-stop. The value none\n" +
			"removes a limit. If the operator has limited the account, the earlier limit applies.",
		Example: "  mica auto-stop web --expires 3d --idle-stop 1h\n  mica auto-stop web --expires none",
	})
	f.addTo(c)
	return onInstance(c, func(api *cli.API, i *gen.Instance, _ []string) error {
		tags, err := f.tags(time.Now())
		if err != nil {
			return err
		}
		if err := changeTags(c.Context(), api, *i.InstanceId, tags); err != nil {
			return err
		}
		if i, err = api.FindInstance(c.Context(), *i.InstanceId); err != nil {
			return err
		}
		return showAutoStop(c, api, i)
	})
}

// changeTags sets all tags in one call, so that no mix of old and new limits is ever in force. It then deletes the
// empty tags.
func changeTags(ctx context.Context, c *cli.API, id string, tags model.Tags) error {
	var removed []*gen.Tag
	set := model.Tags{}
	for key, value := range tags {
		set[key] = cmp.Or(value, "none")
		if value == "" {
			removed = append(removed, &gen.Tag{Key: &key})
		}
	}
	if len(set) == 0 {
		return nil
	}
	err := client.Call(ctx, c.Client, &gen.CreateTagsRequest{Resources: []string{id}, Tags: client.Tags(set)})
	if err != nil || removed == nil {
		return err
	}
	return client.Call(ctx, c.Client, &gen.DeleteTagsRequest{Resources: []string{id}, Tags: removed})
}

func showAutoStop(cmd *cobra.Command, api *cli.API, i *gen.Instance) error {
	ofAccount := func(name string) string {
		out, err := client.Do(cmd.Context(), api.Client, &gen.DescribeAccountAttributesRequest{
			AttributeNames: []string{name},
		})
		if err != nil {
			return "unknown" // the user may lack this permission
		}
		if len(out.AccountAttributes) == 0 || len(out.AccountAttributes[0].AttributeValues) == 0 {
			return ""
		}
		return ptr.Val(out.AccountAttributes[0].AttributeValues[0].AttributeValue)
	}
	rows := []struct{ key, label, value string }{
		{"expires_at", "Expires at", client.Tag(i.Tags, model.TagExpiresAt)},
		{"max_run_time", "Maximum run time", client.Tag(i.Tags, model.TagMaxRunTime)},
		{"on_expiry", "On expiry", cmp.Or(client.Tag(i.Tags, model.TagExpiryAction), "stop")},
		{"idle_stop", "Idle stop", client.Tag(i.Tags, model.TagIdleStop)},
		{"account_max_run_time", "Account's maximum run time", ofAccount(model.TagMaxRunTime)},
		{"account_idle_stop", "Account's idle stop", ofAccount(model.TagIdleStop)},
	}

	text, object := "", map[string]string{}
	for _, r := range rows {
		object[r.key] = r.value
		text += fmt.Sprintf("%-28s%s\n", r.label+":", cli.Printable(cmp.Or(r.value, "none")))
	}
	return cli.Result(cmd, object, nil, func() { cli.Printf(cmd, "%s", text) })
}

func hardwareCommand() *cobra.Command {
	var boot, watchdog string
	c := cli.WithJSON(&cobra.Command{
		Use: "hardware INSTANCE [virtio|scsi|compatible]", Short: "Show or choose an instance's virtual hardware",
		Args: cobra.RangeArgs(1, 2),
		Long: "virtio is the fast hardware of cloud images. compatible has SATA disks and e1000e network interfaces, for systems\n" +
			"without virtio drivers. scsi has its disks on a virtio-scsi controller, as most Proxmox guests do.\n" +
			"The command sets the tags mica:hardware, mica:boot and mica:watchdog, which take effect at the next start.",
		Example: "  mica hardware desktop virtio\n  mica hardware desktop --boot cdrom",
	})
	c.Flags().StringVar(&boot, "boot", "", "`device` that the firmware tries first: disk or cdrom")
	c.Flags().StringVar(&watchdog, "watchdog", "", "`action` of a watchdog device when the guest hangs: reset, or off for no device")
	return onInstance(c, func(api *cli.API, i *gen.Instance, args []string) error {
		tags := client.Tags(map[string]string{model.TagHardware: strings.Join(args, ""), model.TagBoot: boot, model.TagWatchdog: watchdog})
		if tags == nil {
			return showHardware(c, api, i)
		}

		request := &gen.CreateTagsRequest{Resources: []string{*i.InstanceId}, Tags: tags}
		if err := client.Call(c.Context(), api.Client, request); err != nil {
			return err
		}
		i, err := api.FindInstance(c.Context(), *i.InstanceId)
		if err != nil {
			return err
		}
		if client.State(i) != "stopped" {
			c.PrintErrln("The change takes effect when you stop and start the instance. A reboot is not enough.")
		}
		return showHardware(c, api, i)
	})
}

func showHardware(cmd *cobra.Command, api *cli.API, i *gen.Instance) error {
	set, err := client.HardwareSet(cmd.Context(), api.Client, i)
	if err != nil {
		return err
	}

	out := struct {
		Hardware string `json:"hardware"`
		Next     string `json:"hardware_at_next_start"`
		Boot     string `json:"boot"`
		Watchdog string `json:"watchdog"`
	}{Hardware: set, Boot: cmp.Or(client.Tag(i.Tags, model.TagBoot), model.BootDisk)}
	out.Watchdog = cmp.Or(client.Tag(i.Tags, model.TagWatchdog), model.WatchdogOff)
	out.Next = cmp.Or(client.Tag(i.Tags, model.TagHardware), out.Hardware)
	if cli.WantsJSON(cmd) {
		return cli.PrintJSON(cmd, out)
	}
	if out.Next != out.Hardware {
		out.Hardware += " (" + cli.Printable(out.Next) + " at the next start)"
	}
	cli.Printf(cmd, "Hardware:    %s\nBoots first: %s\nWatchdog:    %s\n", out.Hardware, cli.Printable(out.Boot), cli.Printable(out.Watchdog))
	return nil
}
