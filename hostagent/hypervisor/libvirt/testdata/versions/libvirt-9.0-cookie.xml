<qemu-migration>
  <name>mica-i-337abb50504dd15bd</name>
  <uuid>ec2fe219-74bc-84b9-be6d-6e37a863fbf5</uuid>
  <hostname>h1</hostname>
  <hostuuid>812c6c5d-44c8-c35d-af30-950938816b30</hostuuid>
  <feature name='lockstate'/>
  <cpu mode='custom' match='exact' check='full'>
    <model fallback='forbid'>Opteron_G2</model>
    <topology sockets='1' dies='1' cores='1' threads='2'/>
    <feature policy='require' name='aes'/>
    <feature policy='disable' name='svm'/>
    <feature policy='disable' name='vmx'/>
    <feature policy='require' name='hypervisor'/>
    <feature policy='disable' name='rdtscp'/>
  </cpu>
  <capabilities>
    <cap name='xbzrle' auto='no'/>
    <cap name='auto-converge' auto='no'/>
    <cap name='rdma-pin-all' auto='no'/>
    <cap name='postcopy-ram' auto='no'/>
    <cap name='compress' auto='no'/>
    <cap name='pause-before-switchover' auto='yes'/>
    <cap name='late-block-activate' auto='no'/>
    <cap name='multifd' auto='no'/>
    <cap name='dirty-bitmaps' auto='no'/>
    <cap name='return-path' auto='no'/>
    <cap name='zero-copy-send' auto='no'/>
  </capabilities>
</qemu-migration>
