package imagestore

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"time"
)

// nobody is the ID of the unprivileged user that qemu-img runs as when this process is root, because qemu-img reads
// untrusted files.
const nobody = 65534

// runLimits are the resource limits of one run of qemu-img.
type runLimits struct {
	wall     time.Duration // elapsed time
	cpu      time.Duration // processor time
	fileSize int64         // largest file that it may write, in bytes
}

// checkLimits are enough for qemu-img check to verify the largest images. Their fileSize is 0, so they allow no writes.
var checkLimits = runLimits{wall: 10 * time.Minute, cpu: 5 * time.Minute}

// memoryLimit limits the address space of qemu-img, in bytes. qemu-img needs 512 MiB for the tables of a 16 TiB disk.
const memoryLimit = 2 << 30

// checkQcow2 runs qemu-img check on an image whose header has been validated. It accepts allocated but unused parts of
// the file (exit status 3), which only waste space, and refuses every other defect.
func (s *Store) checkQcow2(ctx context.Context, f *os.File) error {
	if err := f.Chmod(0o444); err != nil { // qemu-img may run as the user "nobody", who must be able to read the file
		return err
	}

	out, err := s.qemuImg(ctx, checkLimits, []*os.File{f}, "check", "-q", "-f", "qcow2", "/proc/self/fd/3")
	exit, isExit := errors.AsType[*exec.ExitError](err)
	switch {
	case err == nil || (isExit && exit.ExitCode() == 3):
		return nil
	case isExit && exit.ExitCode() > 0:
		return refuse("qemu-img check", "qemu-img reports that the image is corrupt: %s", outputTail(out))
	}
	return err
}

// convert converts a disk whose header has been validated into a temporary qcow2 file. The caller must discard the
// file.
func (s *Store) convert(ctx context.Context, disk *os.File, format Format) (_ *tempFile, err error) {
	crashpoint("create converted")
	out, err := os.CreateTemp(s.imageDir(), s.tempNamePrefix)
	if err != nil {
		return nil, wrapNoSpace(s.imageDir(), err)
	}
	defer func() {
		if err != nil {
			discard(out)
		}
	}()

	crashpoint("convert")
	if err := s.convertTo(ctx, disk, out, format); err != nil {
		return nil, wrapNoSpace(s.imageDir(), err)
	}

	hash := sha256.New()
	size, err := io.Copy(hash, &contextReader{ctx, io.NewSectionReader(out, 0, 1<<62)})
	if err != nil {
		return nil, err
	}
	return &tempFile{out, size, hex.EncodeToString(hash.Sum(nil))}, nil
}

// convertTo converts src from format to qcow2, and writes the result to dst. It names both formats, so that qemu-img
// does not guess them from untrusted content, and sets "backing" to null, so that qemu-img opens no parent disk.
func (s *Store) convertTo(ctx context.Context, src, dst *os.File, format Format) error {
	if err := src.Chmod(0o444); err != nil { // qemu-img may run as the user "nobody", who must be able to read the file
		return err
	}
	root := os.Geteuid() == 0
	if root {
		if err := dst.Chown(nobody, nobody); err != nil {
			return err
		}
	}

	free, err := s.freeBytes()
	if err != nil {
		return err
	}
	b := runLimits{wall: 2 * time.Hour, cpu: time.Hour, fileSize: max(free-spaceCheckBytes, free/2)}
	in := fmt.Sprintf(`json:{%s,"backing":null,"file":{"driver":"file","filename":"/proc/self/fd/3"}}`, foreignFormats[format].driver)
	out, err := s.qemuImg(ctx, b, []*os.File{src, dst}, "convert", "-q", "-O", "qcow2", in, "/proc/self/fd/4")
	if root {
		err = errors.Join(err, dst.Chown(0, 0))
	}
	if err == nil {
		return nil
	}

	exit, isExit := errors.AsType[*exec.ExitError](err)
	switch {
	// The file system is full, or the output has reached b.fileSize, which is nearly all of the free space.
	case strings.Contains(out, "No space left on device"), strings.Contains(out, "File too large"):
		return fmt.Errorf("qemu-img convert: %w", syscall.ENOSPC)
	case isExit && exit.ExitCode() > 0 && format != FormatRaw:
		return refuse("qemu-img convert", "the %s file is damaged, or was not closed properly on the source machine: %s", format, outputTail(out))
	}
	return fmt.Errorf("qemu-img convert: %w: %s", err, outputTail(out))
}

// qemuImg runs qemu-img under resource limits, and returns its output. The files are passed as descriptors 3 and up. If
// this process is root, qemu-img runs as nobody in new network and IPC namespaces, so it has no network access.
func (s *Store) qemuImg(ctx context.Context, b runLimits, files []*os.File, args ...string) (string, error) {
	ctx, cancel := context.WithTimeoutCause(ctx, b.wall, fmt.Errorf("qemu-img timed out after %v", b.wall))
	defer cancel()

	limit := []string{
		fmt.Sprintf("--as=%d", int64(memoryLimit)), fmt.Sprintf("--cpu=%d", int64(b.cpu.Seconds())), "--core=0",
		fmt.Sprintf("--fsize=%d", b.fileSize), "--", s.qemu,
	}
	cmd := exec.CommandContext(ctx, "prlimit", append(limit, args...)...)
	cmd.Dir = "/"
	cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "LC_ALL=C", "MALLOC_ARENA_MAX=2"}
	cmd.ExtraFiles = files
	cmd.WaitDelay = time.Second
	var out bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &out

	if os.Geteuid() == 0 {
		cmd.SysProcAttr = &syscall.SysProcAttr{
			Credential: &syscall.Credential{Uid: nobody, Gid: nobody},
			Cloneflags: syscall.CLONE_NEWNET | syscall.CLONE_NEWIPC,
		}
	}

	err := cmd.Run()
	if ctx.Err() != nil {
		err = context.Cause(ctx)
	}
	if errors.Is(err, exec.ErrNotFound) {
		return "", fmt.Errorf("%w: install qemu-utils and util-linux", err)
	}
	return out.String(), err
}

// outputTail returns the end of a program's output, shortened for an error message.
func outputTail(out string) string {
	out = strings.Join(strings.Fields(out), " ")
	if len(out) > 300 {
		out = "..." + out[len(out)-300:]
	}
	return out
}
