package main

// This file has the words of qm, incus, virsh and openstack. They only lead to suggestions, because the same word means different
// things: virsh destroy powers a guest off, and qm destroy deletes it.

// foreignWords gives Mica's words for a noun or a verb of another tool.
var foreignWords = map[string]string{
	"vm": "instance", "server": "instance", "guest": "instance", "domain": "instance", "machine": "instance", "container": "instance",
	"node": "host", "hypervisor": "host",
	"disk": "volume", "vol": "volume",
	"network": "vpc lan", "net": "vpc lan", "subnet": "vpc", "bridge": "lan",
	"pool": "storage", "datastore": "storage",
	"project": "account", "tenant": "account", "user": "account",
	"template": "image", "iso": "cd image", "cdrom": "cd",
	"task": "job", "operation": "job",
	"firewall": "port", "security-group": "port", "rule": "port",
	"label": "tag", "snap": "snapshot", "vzdump": "backup", "health": "status",

	"create": "launch", "new": "launch create add", "boot": "launch start", "define": "import",
	"shutdown": "stop", "poweroff": "stop", "halt": "stop", "poweron": "start",
	"reboot": "restart", "reset": "restart", "destroy": "stop delete", "undefine": "delete", "del": "delete", "terminate": "delete",
	"info": "show", "dominfo": "show", "describe": "show", "inspect": "show", "config": "show", "ps": "list",
	"move": "migrate", "mv": "migrate move rename", "evacuate": "drain",
	"copy": "clone cp", "scp": "cp", "file": "cp", "push": "cp", "pull": "cp",
	"shell": "ssh", "terminal": "console", "vnc": "console",
	"revert": "rollback", "restore": "rollback", "extend": "resize", "grow": "resize", "setmem": "resize", "setvcpus": "resize",
	"update": "upgrade", "lock": "protect", "unlock": "unprotect", "expose": "open", "allow": "open", "unset": "delete",
}

// foreignPhrases gives the command for words whose parts would lead to another command or to none. The nouns are Mica's.
var foreignPhrases = map[string]string{
	"host add": "token create", "host create": "token create", "host join": "token create", "join": "token create",
	"cluster add": "token create", "cluster join": "token create", "cluster create": "init",
	"host reboot": "host maintain", "host restart": "host maintain", "host maintenance": "host maintain",
	"backup create": "backup now", "backup run": "backup now", "backup start": "backup now",
	"port add": "port open", "port create": "port open", "port delete": "port close", "port remove": "port close", "port rm": "port close",
	"tag add": "tag set", "tag create": "tag set",
	"volume migrate": "volume move", "instance status": "show",
	"listsnapshot": "snapshot list", "delsnapshot": "snapshot delete", "importdisk": "import", "importovf": "import",
}
