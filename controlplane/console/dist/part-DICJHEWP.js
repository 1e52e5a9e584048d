var c="it was canceled",i=n=>n===c;function t(n,e){return i(e)?n==="failed"?"canceled":"canceling":n}export{i as a,t as b};
