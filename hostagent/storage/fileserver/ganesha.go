package fileserver

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strings"
	"syscall"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/child"
	"github.com/micacloud/mica/netplane/kernel/netns"
)

const (
	ganeshaProgram = "ganesha.nfsd"
	ganeshaAddress = "127.0.0.1:2049" // in its own network namespace
)

// Ganesha 6 needs Allow_Set_Io_Flusher_Fail. Earlier versions only warn about it. DESIGN.md explains Grace_Period.
const configTemplate = `NFS_CORE_PARAM {
	Protocols = 4; Enable_UDP = false; Enable_NLM = false; Enable_RQUOTA = false; Clustered = false;
	RPC_Ioq_ThrdMax = 32;
	Allow_Set_Io_Flusher_Fail = true;
}
NFS_KRB5 { Active_krb5 = false; }
NFSv4 {
	Minor_Versions = 0, 1; Only_Numeric_Owners = true; UseGetpwnam = true;
	RecoveryRoot = "/volume/clients"; Server_Scope = %[1]q; Server_Owner = %[1]q; Max_Client_Ids = 4096;
	Lease_Lifetime = 60; Grace_Period = 120;
}
EXPORT {
	Export_Id = 1; Path = "/volume/files"; Pseudo = "/"; Protocols = 4; Transports = TCP; SecType = sys; Disable_ACL = true;
	Access_Type = %s; Squash = %s; Anonymous_Uid = 65534; Anonymous_Gid = 65534;
	MaxRead = 1048576; MaxWrite = 1048576; PrefRead = 1048576; PrefWrite = 1048576;
	FSAL { Name = VFS; }
}
`

func (e Export) config() string {
	access, squash := "RW", "No_Root_Squash"
	if e.ReadOnly {
		access = "RO"
	}
	if e.SquashRoot {
		squash = "Root_Squash"
	}
	return fmt.Sprintf(configTemplate, e.Name, access, squash)
}

// buildJail mounts Ganesha's root directory, without the volume.
//
// Ganesha opens files by handle, which reaches every file of any file system in which it can open one file. The jail therefore has
// no bind mount. Its /usr is an overlay, which accepts no handles.
func buildJail(e Export) error {
	const root, flags = child.Jail + "/", unix.MS_NODEV | unix.MS_NOSUID
	if err := cmp.Or(os.MkdirAll(root, 0o755), unix.Mount("mica", root, "tmpfs", flags|unix.MS_NOEXEC, "size=4m,nr_inodes=1k,mode=755")); err != nil {
		return err
	}

	var errs []error
	for _, name := range []string{"etc", "usr", "proc", "tmp", "volume", "empty"} {
		errs = append(errs, os.Mkdir(root+name, 0o755))
	}
	for _, name := range []string{"bin", "sbin", "lib", "lib64"} {
		errs = append(errs, os.Symlink("usr/"+name, root+name))
	}
	for name, text := range map[string]string{
		"ganesha.conf": e.config(),
		"mtab":         "/dev/volume /volume ext4 rw 0 0\n",
		"hosts":        "127.0.0.1 localhost\n",
		"netconfig": "udp tpi_clts v inet udp - -\ntcp tpi_cots_ord v inet tcp - -\n" +
			"udp6 tpi_clts v inet6 udp - -\ntcp6 tpi_cots_ord v inet6 tcp - -\n",
	} {
		errs = append(errs, os.WriteFile(root+"etc/"+name, []byte(text), 0o644))
	}
	return errors.Join(append(errs, unix.Mount("mica", root+"usr", "overlay", flags|unix.MS_RDONLY, "nfs_export=off,lowerdir=/usr:"+root+"empty"))...)
}

// capabilities are those for opening files by handle, and for acting as a client's user.
var capabilities = []uintptr{
	unix.CAP_CHOWN, unix.CAP_DAC_OVERRIDE, unix.CAP_DAC_READ_SEARCH, unix.CAP_FOWNER, unix.CAP_FSETID, unix.CAP_SETGID, unix.CAP_SETUID,
}

// execGanesha confines the first process of a PID namespace, and replaces it with Ganesha.
func execGanesha() error {
	runtime.LockOSThread() // the settings of prctl are a thread's
	program, err := exec.LookPath(ganeshaProgram)
	if err != nil {
		return err
	}

	for c := range uintptr(64) {
		if slices.Contains(capabilities, c) {
			continue
		}
		if err := unix.Prctl(unix.PR_CAPBSET_DROP, c, 0, 0, 0); err != nil && !errors.Is(err, unix.EINVAL) { // the kernel has fewer
			return err
		}
	}

	err = errors.Join(
		unix.Mount("proc", child.Jail+"/proc", "proc", unix.MS_RDONLY, "subset=pid"), // Ganesha 6 reads /proc/self/fd
		unix.Chroot(child.Jail), unix.Chdir("/"),
		unix.CloseRange(3, math.MaxUint32, unix.CLOSE_RANGE_CLOEXEC), // this process may have inherited open files
		unix.Prctl(unix.PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0), unix.Prctl(unix.PR_SET_PDEATHSIG, uintptr(unix.SIGKILL), 0, 0, 0))
	if err != nil {
		return fmt.Errorf("confine Ganesha: %w", err)
	}
	return unix.Exec(program, []string{ganeshaProgram, "-F", "-f", "/etc/ganesha.conf", "-p", "/pid", "-L", "STDERR", "-N", "FATAL"}, nil)
}

// startGanesha starts Ganesha in the jail and in the calling thread's namespaces. Stop the result even after an error.
func startGanesha(ctx context.Context) (*process, error) {
	if err := netns.LoopbackUp(); err != nil {
		return nil, err
	}

	p := &process{name: ganeshaProgram}
	c := child.Self("mica", []string{"nfs", "jail"})
	c.Stdin, c.Stdout, c.Stderr = strings.NewReader(""), &p.output, &p.output // pipes, because even /dev/null is in a file system of the host
	c.SysProcAttr = &syscall.SysProcAttr{
		Credential: &syscall.Credential{Gid: reservedID}, Pdeathsig: syscall.SIGKILL, Setsid: true,
		Cloneflags: unix.CLONE_NEWPID | unix.CLONE_NEWIPC | unix.CLONE_NEWUTS,
	}
	if err := c.Start(); err != nil {
		return nil, err
	}

	p.Worker = &child.Worker{Process: c.Process, Exited: make(chan struct{})}
	go func() {
		p.Err = c.Wait()
		close(p.Exited)
	}()
	return p, p.await(ctx, "tcp4", ganeshaAddress)
}
