<domain type="{{if .KVM}}kvm{{else}}qemu{{end}}">
  <name>{{html .Plan.Name}}</name>
  <uuid>{{html .Plan.UUID}}</uuid>
  <description>Exported from the Mica instance {{html .Plan.Instance}}</description>
  <memory unit="MiB">{{.Plan.MemoryMiB}}</memory>
  <vcpu>{{.Plan.VCPUs}}</vcpu>
  <os>
    <type arch="{{.Plan.Arch.QEMU}}" machine="{{.Plan.Arch.Machine}}">hvm</type>
    {{- if .Plan.UEFI}}
    <loader readonly="yes" type="pflash"{{if .Firmware.SMM}} secure="yes"{{end}}>{{html .Firmware.Code}}</loader>
    <nvram template="{{html .Firmware.Variables}}">{{html .Variables}}</nvram>
    {{- end}}
  </os>
  <features>
    <acpi/>
    {{- if .X86}}
    <apic/>
    {{- else if not .KVM}}
    <gic version="3"/>
    {{- end}}
    {{- if .Firmware.SMM}}
    <smm state="on"/>
    {{- end}}
    {{- if and .Plan.Windows .X86 .KVM}}
    <hyperv>
      <relaxed state="on"/>
      <vapic state="on"/>
      <spinlocks state="on" retries="8191"/>
    </hyperv>
    {{- end}}
  </features>
  <cpu mode="{{if .KVM}}host-passthrough{{else}}maximum{{end}}">
    <topology sockets="1" cores="{{.Plan.Cores}}" threads="{{.Plan.Threads}}"/>
  </cpu>
  <clock offset="utc"/>
  <devices>
    {{- range $n, $disk := .Disks}}
    <disk type="file" device="disk">
      <driver name="qemu" type="qcow2" discard="unmap"/>
      <source file="{{html .Path}}"/>
      <target dev="{{.Target}}" bus="{{$.Bus}}"/>
      <serial>{{html .Serial}}</serial>
      {{- if eq $n 0}}
      <boot order="1"/>
      {{- end}}
      {{- if eq $.Bus "scsi"}}
      <address type="drive" controller="0" bus="0" target="{{$n}}" unit="0"/>
      {{- end}}
    </disk>
    {{- end}}
    {{- if eq .Bus "scsi"}}
    <controller type="scsi" index="0" model="virtio-scsi"/>
    {{- end}}
    {{- range .Plan.MACs}}
    <interface type="{{if $.Bridge}}bridge{{else}}network{{end}}">
      <mac address="{{html .}}"/>
      <source {{if $.Bridge}}bridge="{{html $.Bridge}}"{{else}}network="{{html $.Network}}"{{end}}/>
      <model type="{{$.NIC}}"/>
      <rom enabled="no"/>
    </interface>
    {{- end}}
    <serial type="pty"/>
    <channel type="unix">
      <target type="virtio" name="org.qemu.guest_agent.0"/>
    </channel>
    <graphics type="vnc">
      <listen type="socket"/>
    </graphics>
    <video>
      <model type="{{if .X86}}vga{{else}}virtio{{end}}"/>
    </video>
    <controller type="usb" model="qemu-xhci"/>
    <input type="tablet" bus="usb"/>
    {{- if not .X86}}
    <input type="keyboard" bus="usb"/>
    {{- end}}
    <rng model="virtio">
      <backend model="random">/dev/urandom</backend>
    </rng>
    {{- if .Plan.TPM}}
    <tpm model="{{if .X86}}tpm-crb{{else}}tpm-tis{{end}}">
      <backend type="emulator" version="2.0"/>
    </tpm>
    {{- end}}
    {{- if .Plan.Watchdog}}
    <watchdog model="i6300esb" action="reset"/>
    {{- end}}
  </devices>
</domain>
