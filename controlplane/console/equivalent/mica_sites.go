package equivalent

import "strconv"

// withUnit returns a member with a unit, or "" if the request lacks it.
func (in input) withUnit(name, unit string) string {
	if in.text(name) == "" {
		return ""
	}
	return in.text(name) + unit
}

// siteSettings adds the flags of `mica site invite`, `add` and `set`.
func siteSettings(verb string) recipe {
	return one(func(in input) *command {
		c := mica("site "+verb, in.ids[0]).flag("storage", in.withUnit("storage_mib", "M")).flag("keep", in.withUnit("keep_days", "d"))
		if in.has("token") {
			c.flag("token", "@"+in.ids[0]+".token")
		}

		switch bits, err := strconv.ParseFloat(in.text("rate"), 64); {
		case bits > 0:
			c.flag("rate", strconv.FormatFloat(bits/1e6, 'f', -1, 64)+"mbit")
		case err == nil && verb == "set":
			c.flag("rate", "off")
		}
		return c.from(in, "host", "dir", "url")
	})
}

// recoverSite names a file in place of the request's key.
func recoverSite(in input) *command {
	c := mica("site recover", append([]string{in.ids[0]}, in.list("instances")...)...)
	if in.text("key") != "" {
		c.flag("key", "@"+in.ids[0]+".key")
	}
	return c.flag("from", in.text("copy")).from(in, "drill", "account", "stopped", "replace", "dry-run")
}

func moveToSite(in input) *command {
	return mica("site move", append([]string{in.ids[0]}, in.list("instances")...)...).from(in, "dry-run")
}

// withBucketLogin adds the flags for a bucket's keys and CA. They name files in place of the request's secret key and CA.
func (c *command) withBucketLogin(in input) *command {
	if in.text("access_key") != "" {
		c.flag("bucket-access-key", in.text("access_key")).flag("bucket-secret-key", "@secret-key.txt")
	}
	if in.text("ca") != "" {
		c.flag("bucket-ca", "ca.pem")
	}
	return c
}
