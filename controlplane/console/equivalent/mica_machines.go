package equivalent

import "fmt"

// preparation is the recipe of a request that a later request's command includes.
func preparation(input) []*command { return nil }

func addPool(in input) *command {
	return mica("storage add", in.ids[0], in.ids[1], in.text("path")).from(in, "types")
}

func setPool(in input) *command {
	clearsTypes := in.has("types") && in.text("types") == ""
	return mica("storage set", in.ids...).from(in, "path", "types").set("types=", clearsTypes)
}

func changeCeph(in input) *command {
	switch {
	case !in.has("accept"): // only a preview
		return nil
	case in.is("rotate_keys"):
		return mica("storage ceph rotate-keys")
	case in.is("add") && in.is("remove"):
		return mica("storage ceph replace", in.text("host"), in.text("old_disk"), in.text("new_disk"))
	case in.is("add"):
		return mica("storage ceph add", in.text("host"), in.text("new_disk"))
	}
	return mica("storage ceph delete", in.text("host"), in.text("old_disk")).from(in, "lost", "all")
}

// upgradeTo names the files as Debian does, because the request has only their digests.
func upgradeTo(in input) *command {
	c := mica("cluster upgrade")
	packages, _ := in.body["packages"].([]any)
	for _, item := range packages {
		p, _ := item.(map[string]any)
		c.flag("to", fmt.Sprintf("mica_%v_%v.deb", p["version"], p["arch"]))
	}
	return c.from(in, "state-only")
}

func startSelfTest(in input) *command {
	return mica("self-test").flag("host", in.list("hosts")...).set("report", in.is("measure"))
}

func importMachines(in input) *command {
	args := append([]string{in.text("address")}, in.list("machines")...)
	return mica("import", args...).
		flag("password-file", passwordFile(in)).
		from(in, "region", "name", "type", "volume-type", "new-macs", "v2v").
		flag("network", in.list("networks")...).
		flag("skip-disk", in.list("skip_disks")...)
}

func listMachines(in input) *command {
	return mica("import", in.text("address")).flag("password-file", passwordFile(in)).set("list", true)
}

// passwordFile names a file in place of the request's password. It returns "" if the request has none.
func passwordFile(in input) string {
	if in.text("password") == "" {
		return ""
	}
	return "password.txt"
}
