package equivalent

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/internal/base/units"
)

// operatorRoutes has the commands for the patterns of operator.Routes that pages use.
var operatorRoutes = map[string]recipe{
	"GET classes":            plain("class list"),
	"GET classes/*/students": plain("class show"),
	"POST classes":           one(func(in input) *command { return classSettings(mica("class create", in.text("name")), in) }),
	"PUT classes/*/settings": one(func(in input) *command { return classSettings(mica("class set", in.ids[0]), in) }),
	"POST classes/*/stop":    plain("class stop"),
	"POST classes/*/delete":  plain("class delete"),
	"POST classes/*/teachers": one(func(in input) *command {
		return mica("class invite-teacher", in.ids[0], in.text("name")).from(in, "valid-for")
	}),
	"POST classes/*/import": one(func(in input) *command {
		return mica("class import", in.ids[0], "roster.csv").
			from(in, "encoding", "columns", "skip", "exclude", "same", "suspend-missing", "valid-for", "mail")
	}),
	"POST classes/*/links": one(func(in input) *command {
		return mica("class links", slices.Concat(in.ids, in.list("accounts"))...).from(in, "valid-for", "mail")
	}),

	"GET accounts/usage":      one(func(input) *command { return mica("account list") }),
	"GET accounts/*/contents": one(func(in input) *command { return mica("account delete", in.ids[0]).set("dry-run", true) }),
	"POST accounts/*/delete":  plain("account delete"),
	"POST accounts/*/reset":   plain("account reset"),
	"POST accounts/*/resume":  plain("account resume"),
	"POST accounts/*/stop":    plain("account stop", "reason"),
	"POST accounts/*/suspend": plain("account suspend", "reason"),
	"POST accounts/*/link":    plain("account link", "valid-for"),
	"POST accounts/*/recovery-link": one(func(in input) *command {
		return mica("account link", in.ids[0]).from(in, "valid-for").set("recover", true)
	}),
	"POST accounts": func(in input) []*command {
		name := in.text("name")
		return []*command{
			mica("account create", name),
			setQuotas(name, in),
			autoStop(name, in).when(in.text("max_run_time")+in.text("idle_stop") != ""),
			missing.when(in.text("administrator") != ""),
		}
	},
	"PUT accounts/*/quotas":     one(func(in input) *command { return setQuotas(in.ids[0], in) }),
	"PUT accounts/*/run-limits": one(func(in input) *command { return autoStop(in.ids[0], in) }),

	"GET problems/targets":         plain("problem notify list"),
	"POST problems/mute":           one(func(in input) *command { return mica("problem mute", in.text("id")).from(in, "for") }),
	"POST problems/unmute":         one(func(in input) *command { return mica("problem unmute", in.text("id")) }),
	"POST problems/targets":        one(func(in input) *command { return mica("problem notify add", in.text("target")).from(in, "severity") }),
	"POST problems/targets/remove": one(func(in input) *command { return mica("problem notify delete", in.text("target")) }),
	"POST problems/targets/test":   one(func(in input) *command { return mica("problem notify test", in.text("target")) }),

	"GET usage":                plain("usage", "from", "to", "by", "class", "account"),
	"GET advice":               plain("advice"),
	"DELETE accounts/*/budget": plain("budget delete"),
	"PUT accounts/*/budget": one(func(in input) *command {
		return mica("budget set", in.ids[0], in.text("amount")).from(in, "period", "from", "to").
			set("notify-only="+strconv.FormatBool(!in.is("stops")), in.has("stops")).set("notify="+in.text("notify"), in.has("notify"))
	}),
	"GET prices":              plain("price list"),
	"PUT prices":              one(func(in input) *command { return mica("price set", in.list("prices")...).from(in, "currency") }),
	"POST offerings/*/remove": plain("offering delete"),
	"POST commitments/*/end":  plain("offering end"),
	"POST offerings": one(func(in input) *command {
		return mica("offering add").flag("type", in.text("instance_type")).from(in, "family", "zone", "region", "discount", "upfront").
			flag("term", in.duration("term_hours", time.Hour))
	}),

	"GET hosts":                  plain("host list"),
	"POST hosts/*/cordon":        plain("host cordon"),
	"POST hosts/*/uncordon":      plain("host uncordon"),
	"POST hosts/*/drain":         plain("host drain"),
	"POST hosts/*/start-drained": one(func(input) *command { return missing }),
	"POST hosts/*/add-device": one(func(in input) *command {
		return mica("host device add", in.ids[0]).flag(deviceKind(in.text("device")), in.text("device")).from(in, "class", "account", "no-wipe")
	}),
	"POST hosts/*/remove-device":  changeDevice("delete"),
	"POST hosts/*/disable-device": changeDevice("disable"),
	"POST hosts/*/enable-device":  changeDevice("enable"),
	"POST maintenance": one(func(in input) *command {
		c := mica("host maintain", in.list("hosts")...).from(in, "all", "reboot", "allow-stop")
		if in.is("allow_stop") {
			c.flag("notice", in.duration("notice", time.Nanosecond))
		}
		return c
	}),
	"POST jobs/*/cancel": plain("cluster job cancel"),
	"PUT cpu-models": one(func(in input) *command {
		return mica("host cpu-model set", in.text("zone"), in.text("model")).from(in, "vendor").flag("feature", in.text("features"))
	}),
	"PUT rebalancing": one(func(in input) *command {
		return mica("rebalance "+onOrOff(in)).flag("cpu", in.text("cpu_percent")).flag("memory", in.text("memory_percent")).
			flag("period", in.duration("period_seconds", time.Second)).from(in, "max-moves")
	}),
	"PUT encryption": one(func(in input) *command {
		if in.is("rotate") {
			return mica("encryption rotate")
		}
		return mica("encryption "+onOrOff(in)).flag("rotate-every", in.duration("rotate_every_seconds", time.Second))
	}),
	"POST instances/*/migrate":   plain("instance migrate", "to"),
	"POST instances/*/start":     plain("instance admin start"),
	"POST instances/*/reboot":    plain("instance admin reboot"),
	"POST instances/*/terminate": plain("instance admin terminate"),
	"POST instances/*/stop": one(func(in input) *command {
		return mica("instance admin stop", in.ids[0]).from(in, "reason", "force", "ignore-protection")
	}),
	"POST account-jobs/*/cancel": plain("job admin cancel"),

	"GET jobs":                     plain("cluster job list"),
	"PATCH hosts/*":                one(func(in input) *command { return hostSettings(mica("host set", in.ids[0]), in) }),
	"POST hosts/*/approve":         plain("host approve"),
	"POST hosts/*/retire":          plain("host retire"),
	"POST hosts/*/restore":         plain("host restore"),
	"DELETE hosts/*":               one(func(in input) *command { return mica("host delete", in.ids[0]).set("lost", in.is("lost")) }),
	"POST hosts/*/failover":        one(failover),
	"POST hosts/*/failover-chosen": one(failover),
	"DELETE members/*": one(func(in input) *command {
		return mica("cluster delete", in.ids[0]).set("force", in.is("force")).set("lost", in.is("lost"))
	}),
	"POST buckets/failover": one(func(in input) *command { return mica("bucket failover", in.text("server")) }),

	"GET replication":        plain("replication status"),
	"PATCH replication":      one(replicationSettings),
	"POST replication/*/now": plain("replication now"),
	"PUT replication/*/peer": one(func(in input) *command {
		return mica("replication set", in.ids[0]).flag("peer", cmp.Or(in.text("peer"), "auto")).from(in, "pool")
	}),
	"PUT peer-copies": one(func(in input) *command {
		return mica("peer-copies "+onOrOff(in)).flag("every", in.duration("interval_seconds", time.Second))
	}),
	"POST peer-copies/verify": plain("peer-copies verify"),

	"POST tokens": one(func(in input) *command {
		c := mica("token create").flag("role", "agent")
		if ttl, _ := strconv.ParseFloat(in.text("ttl"), 64); time.Duration(ttl) > time.Hour {
			c = c.flag("ttl", units.FormatDuration(time.Duration(ttl)))
		}
		return c
	}),
	"POST joining": one(func(in input) *command {
		return mica("token create").flag("role", "agent").flag("cluster-listen", in.text("Address"))
	}),

	"GET lans": plain("lan list"),
	"POST lans": one(func(in input) *command {
		return lanSettings(mica("lan add", in.text("name")), in).from(in, "region").flag("account", in.text("grant"))
	}),
	"POST lans/*/change": func(in input) []*command {
		change := func(verb string) *command {
			return mica("lan "+verb, slices.Concat(in.ids, in.list(verb))...).when(in.text(verb) != "")
		}
		return []*command{lanSettings(mica("lan set", in.ids[0]), in), change("grant"), change("revoke")}
	},
	"POST lans/*/remove": one(func(in input) *command { return mica("lan delete", in.ids[0]).set("force", in.is("force")) }),

	"GET backups/summary": plain("backup list"),
	"POST backups/now":    plain("backup now"),
	"DELETE backups":      plain("backup off"),
	"POST backups/verify": one(func(in input) *command { return mica("backup verify", in.text("volume")) }),
	"PUT backups/schedule": one(func(in input) *command { // a request without a place keeps the place, which the command needs
		return mica("backup on", cmp.Or(in.text("place"), "<place>")).flag("every", in.text("hours")).from(in, "at", "keep")
	}),
	"POST backups/restore": one(func(in input) *command {
		prefix, _, _ := strings.Cut(in.text("id"), "-")
		kind := cmp.Or(map[string]string{"i": "instance", "fs": "file-system"}[prefix], "volume")
		return mica("backup restore-"+kind, in.text("id")).from(in, "from", "in-place")
	}),

	"PUT backups": one(func(in input) *command {
		return mica("backup on", cmp.Or(in.text("place"), "<place>")).flag("every", in.text("hours")).from(in, "at", "keep", "replace", "take-over").
			withBucketLogin(in)
	}),
	"PUT backups/copy": one(func(in input) *command {
		return mica("backup copy", in.text("place")).from(in, "replace").withBucketLogin(in)
	}),
	"DELETE backups/copy": one(func(input) *command { return mica("backup copy").set("off", true) }),

	"GET sites":               plain("site list"),
	"POST sites/*/invitation": siteSettings("invite"),
	"PUT sites/*":             siteSettings("add"),
	"PATCH sites/*":           siteSettings("set"),
	"DELETE sites/*":          one(func(in input) *command { return mica("site delete", in.ids[0]).set("discard", in.is("discard")) }),
	"POST sites/*/copy":       plain("site copy"),
	"POST sites/*/verify":     plain("site verify"),
	"POST sites/*/recover":    one(recoverSite),
	"POST sites/*/move":       one(moveToSite),

	"GET pools":              plain("storage list"),
	"POST hosts/*/pools/*":   one(addPool),
	"PATCH hosts/*/pools/*":  one(setPool),
	"DELETE hosts/*/pools/*": one(func(in input) *command { return mica("storage delete", in.ids...).set("lost", in.is("lost")) }),
	"POST volumes/*/move":    plain("volume move", "to"),
	"POST volumes/*/pool/*":  one(func(in input) *command { return mica("volume move", in.ids[0]).flag("pool", in.ids[1]) }),
	"GET ceph":               plain("storage ceph status"),
	"POST ceph":              one(changeCeph),

	"GET upgrade":                       plain("cluster upgrade"),
	"POST upgrade":                      one(func(input) *command { return mica("cluster upgrade").set("finish", true) }),
	"POST upgrade/package":              preparation,
	"POST upgrade/plan":                 preparation,
	"POST upgrade/job":                  one(upgradeTo),
	"POST self-tests/guests":            preparation,
	"POST self-tests":                   one(startSelfTest),
	"GET cloud-settings":                plain("cloud-setting list"),
	"PUT cloud-settings/*":              one(func(in input) *command { return mica("cloud-setting set", in.ids[0], in.text("value")) }),
	"PUT cloud-settings/machine-access": one(func(in input) *command { return mica("cloud-setting set", "machine-access", in.text("value")) }),
	"POST mail/test":                    one(func(in input) *command { return mica("mail test", in.text("to")) }),

	"POST imports/keys":     preparation,
	"POST imports/plan":     preparation,
	"POST imports/machines": one(listMachines),
	"POST imports":          one(importMachines),
	"POST imports/*/resume": one(func(input) *command { return missing }),
	"DELETE imports/*":      one(func(input) *command { return missing }),

	"GET advisories":      plain("advisory list"),
	"PUT advisories/*":    plain("advisory add", "url"),
	"DELETE advisories/*": plain("advisory delete"),
}

func classSettings(c *command, in input) *command {
	return c.from(in, "ends").flag("quota", in.list("quotas")...).flag("budget", in.orNone("budget")).from(in, "budget-period").
		flag("max-run-time", in.orNone("max_run_time")).flag("idle-stop", in.orNone("idle_stop")).flag("teacher", in.orNone("teachers"))
}

func setQuotas(account string, in input) *command {
	return mica("quota set", append([]string{account}, in.list("quotas")...)...).from(in, "region").when(in.text("quotas") != "")
}

func autoStop(account string, in input) *command {
	return mica("account auto-stop", account).flag("max-run-time", in.orNone("max_run_time")).flag("idle-stop", in.orNone("idle_stop"))
}

func lanSettings(c *command, in input) *command {
	return c.from(in, "device", "vlan").flag("host", in.list("host_devices")...)
}

func changeDevice(verb string) recipe {
	return one(func(in input) *command {
		return mica("host device "+verb, in.ids[0], in.text("device")).from(in, "wiped")
	})
}

func onOrOff(in input) string {
	if in.is("enabled") {
		return "on"
	}
	return "off"
}

// deviceIDs are the forms of the IDs of devices other than disks.
var deviceIDs = map[string]*regexp.Regexp{
	"pci":  regexp.MustCompile(`^\w{4}:\w\w:\w\w\.\w$`),
	"usb":  regexp.MustCompile(`^\w{4}:\w{4}(:|$)`),
	"mdev": regexp.MustCompile(`^\w{8}(-\w{4}){3}-\w{12}$`),
}

func deviceKind(id string) string {
	for kind, form := range deviceIDs {
		if form.MatchString(id) {
			return kind
		}
	}
	return "disk"
}

// consoleRoutes has the commands for the console's own routes, by method and first segment.
var consoleRoutes = map[string]func(in input) *command{
	"GET problems":            func(input) *command { return mica("problem list") },
	"GET instance-snapshots":  func(in input) *command { return mica("snapshots", in.text("instance")) },
	"POST instance-snapshots": func(in input) *command { return mica("snapshot", in.text("Instance"), in.text("Name")) },
	"DELETE instance-snapshots": func(in input) *command {
		return mica("snapshot", in.text("instance"), in.text("snapshot")).set("delete", true)
	},
	"POST rollback": func(in input) *command {
		return mica("rollback", in.text("Instance"), in.text("Snapshot")).set("kept-disks", in.is("KeptDisks"))
	},
	"POST clone": func(in input) *command {
		return mica("clone", in.text("Instance"), in.text("Name")).flag("from", in.text("Snapshot"))
	},
	"POST upload": func(in input) *command {
		verb := "upload"
		if in.is("Public") { // only the operator shares an image, and an import by the operator is shared
			verb = "import"
		}
		return mica("image "+verb, "./"+in.file).flag("name", in.text("Name")).flag("arch", in.text("Architecture")).
			flag("platform", strings.ToLower(in.text("Platform"))).flag("user", in.text("LoginUser"))
	},
}

// micaServices has the commands for the actions of Mica's own services, which the AWS CLI does not know.
var micaServices = map[string]recipe{
	"course:ListExercises": plain("course list"),
	"course:GetExercise":   one(func(in input) *command { return mica("course show", in.text("ExerciseId")) }),
	"course:CheckStep": one(func(in input) *command {
		return mica("course check", in.text("StepId")).flag("answer", in.text("Answer"))
	}),
	"jobs:ListJobs":  plain("job list"),
	"jobs:CancelJob": one(func(in input) *command { return mica("job cancel", in.text("JobId")) }),
	"jobs:StartResize": one(func(in input) *command {
		return mica("resize", in.text("InstanceId")).flag("type", in.text("InstanceType"))
	}),
}
