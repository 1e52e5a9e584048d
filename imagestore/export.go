package imagestore

import (
	"context"
	"fmt"
	"os"
	"os/exec"
)

// exportArgs are the arguments of qemu-img convert for each export format.
var exportArgs = map[Format][]string{
	FormatQcow2: {"-c", "-O", "qcow2"},
	FormatRaw:   {"-O", "raw"},
	FormatVMDK:  {"-O", "vmdk", "-o", "subformat=streamOptimized"},
	FormatVHD:   {"-O", "vpc", "-o", "subformat=dynamic,force_size"},
}

// Exported is the temporary file with an exported disk. It exists until Close.
type Exported struct {
	*os.File
	Size int64 // bytes
}

// Close removes the file.
func (e *Exported) Close() error {
	discard(e.File)
	return nil
}

// Export converts a disk to qcow2, raw, vmdk, vhd or ova. disk is a path or a URL that qemu-img can read, and from is
// its current format.
func (s *Store) Export(ctx context.Context, disk string, from, format Format) (*Exported, error) {
	if format == FormatOVA {
		return s.exportOVA(ctx, disk, from)
	}
	args := exportArgs[format]
	if args == nil {
		return nil, refuse("format", "unsupported export format %q", format)
	}

	out, err := os.CreateTemp(s.imageDir(), s.tempNamePrefix)
	if err != nil {
		return nil, wrapNoSpace(s.imageDir(), err)
	}
	args = append([]string{"convert", "-f", string(from)}, args...)
	if err := s.run(exec.CommandContext(ctx, s.qemu, append(args, disk, out.Name())...)); err != nil {
		discard(out)
		return nil, fmt.Errorf("export as %s: %w", format, err)
	}

	// Open the file again, because qemu-img may have replaced it.
	file, err := os.Open(out.Name())
	if err != nil {
		discard(out)
		return nil, err
	}
	_ = out.Close()
	stat, err := file.Stat()
	if err != nil {
		discard(file)
		return nil, err
	}
	return &Exported{file, stat.Size()}, nil
}
