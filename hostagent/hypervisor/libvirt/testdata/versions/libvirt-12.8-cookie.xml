<qemu-migration>
  <name>mica-i-b791fd599c12e7b05</name>
  <uuid>ec2b9403-90c3-80fb-9550-2912d838a0f2</uuid>
  <hostname>h3</hostname>
  <hostuuid>c896659e-7d49-12ee-7045-aac1386aa02e</hostuuid>
  <feature name='lockstate'/>
  <cpu mode='custom' match='exact' check='full'>
    <model fallback='forbid'>Opteron_G2</model>
    <topology sockets='1' dies='1' clusters='1' cores='1' threads='2'/>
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
    <cap name='pause-before-switchover' auto='yes'/>
    <cap name='late-block-activate' auto='no'/>
    <cap name='multifd' auto='no'/>
    <cap name='dirty-bitmaps' auto='no'/>
    <cap name='return-path' auto='no'/>
    <cap name='zero-copy-send' auto='no'/>
    <cap name='postcopy-preempt' auto='no'/>
    <cap name='switchover-ack' auto='no'/>
    <cap name='mapped-ram' auto='no'/>
  </capabilities>
</qemu-migration>
