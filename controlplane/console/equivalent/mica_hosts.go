package equivalent

import (
	"slices"
	"strconv"
)

func hostSettings(c *command, in input) *command {
	c.set("rack="+in.text("rack"), in.has("rack")).flag("cpu-ratio", in.text("vcpu_ratio"))
	if percent, err := strconv.ParseFloat(in.text("memory_percent"), 64); err == nil {
		c.flag("memory-ratio", strconv.FormatFloat(percent/100, 'f', -1, 64))
	}
	return c
}

func failover(in input) *command {
	args := slices.Concat(in.ids, in.list("only"))
	return mica("host failover", args...).set("all", in.is("all")).set("host-is-off", in.is("off"))
}

func replicationSettings(in input) *command {
	c := mica("replication set").from(in, "every")
	if in.is("automatic") {
		c.flag("failover", "automatic")
	} else if in.has("automatic") {
		c.flag("failover", "manual")
	}

	kib, err := strconv.Atoi(in.text("bandwidth_kib"))
	switch {
	case err != nil:
		return c
	case kib == 0:
		return c.flag("bandwidth", "off")
	}
	return c.flag("bandwidth", strconv.Itoa(kib>>10)+"M")
}
