function a(t,n){let r=t===0?2:Math.min(10,Math.max(2,1-Math.floor(Math.log10(Math.abs(t)))));return`${t.toFixed(r)} ${n}`}export{a};
