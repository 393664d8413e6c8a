<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.github.etcdbootstrap</groupId>
    <artifactId>etcd-bootstrap-parent</artifactId>
    <version>0.1.0</version>
  </parent>

  <artifactId>etcd-bootstrap</artifactId>
  <name>etcd-bootstrap</name>

  <properties>
    <!-- Selects the end-to-end tests, as an expression of JUnit tags. The default is those without a tag. The other parts
         of `./test` have a tag each. -->
    <part>none()</part>
    <licenses.folder>${project.build.outputDirectory}/META-INF/licenses</licenses.folder>
    <unit.forks>1.5C</unit.forks>
    <!-- The tags of the unit tests that do not run. -->
    <unit.left.out/>
    <classes.per.core>3</classes.per.core>
    <it.reports>${project.build.directory}/failsafe-reports</it.reports>
  </properties>

  <dependencies>
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
    </dependency>
    <dependency>
      <groupId>io.etcd</groupId>
      <artifactId>jetcd-core</artifactId>
      <exclusions>
        <!-- Vert.x, which the program does not use, asks for this only if a newer JDK builds it. -->
        <exclusion>
          <groupId>tools.jackson.core</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
    </dependency>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-exec</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-compress</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
      <version>${picocli.version}</version>
      <classifier>sources</classifier>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <scope>runtime</scope>
    </dependency>
    <!-- For @CheckReturnValue. -Xlint:all also warns if it cannot find the annotations in the libraries' classes. -->
    <dependency>
      <groupId>com.google.errorprone</groupId>
      <artifactId>error_prone_annotations</artifactId>
      <scope>provided</scope>
    </dependency>

    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.mockito</groupId>
      <artifactId>mockito-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark-ext-gfm-tables</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>etcd-bootstrap</finalName>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
        <excludes>
          <exclude>built</exclude>
        </excludes>
      </resource>
      <!-- The file `built` contains project.build.outputTimestamp. A clock that is earlier than that is wrong. -->
      <resource>
        <directory>src/main/resources</directory>
        <filtering>true</filtering>
        <includes>
          <include>built</include>
        </includes>
      </resource>
      <resource>
        <directory>src/main/sh</directory>
        <targetPath>sh</targetPath>
      </resource>
      <resource>
        <directory>${project.basedir}/../conf</directory>
        <targetPath>conf</targetPath>
      </resource>
      <resource>
        <directory>${project.basedir}/../openrc</directory>
        <targetPath>openrc</targetPath>
      </resource>
      <resource>
        <directory>${project.basedir}/../packaging</directory>
        <targetPath>packaging</targetPath>
        <includes>
          <include>etcd-bootstrap</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <excludes>
                <exclude>**/cli/Launcher.java</exclude>
              </excludes>
            </configuration>
          </execution>
          <!-- Compiles the main class for Java 8, so that an old Java can run it and print which version is needed. -->
          <execution>
            <id>launcher</id>
            <phase>process-classes</phase>
            <goals>
              <goal>compile</goal>
            </goals>
            <configuration>
              <release>8</release>
              <includes>
                <include>**/cli/Launcher.java</include>
              </includes>
              <compilerArgs combine.self="override">
                <!-- Newer JDKs warn that release 8 is obsolete. -->
                <arg>-Xlint:${lint},-options</arg>
              </compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- picocli's classes are compiled for Java 5. The JVM verifies such old classes slowly. So they are compiled again from source and replace those of the library. -->
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>picocli</id>
            <phase>process-classes</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <unzip src="${info.picocli:picocli:jar:sources}" dest="${project.build.directory}/picocli" overwrite="false">
                  <patternset includes="picocli/CommandLine.java"/>
                </unzip>
                <javac srcdir="${project.build.directory}/picocli" destdir="${project.build.outputDirectory}" release="${maven.compiler.release}"
                    debug="true" debuglevel="lines,source" encoding="UTF-8" nowarn="true" includeantruntime="false" fork="true">
                  <compilerarg line="-J-XX:TieredStopAtLevel=1 -proc:none -XDstringConcat=inline"/>
                </javac>
              </target>
            </configuration>
          </execution>
          <!-- For the logs. Without Git, the commit is unknown. -->
          <execution>
            <id>commit</id>
            <phase>process-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <exec executable="git" dir="${project.basedir}/.." outputproperty="commit" errorproperty="no.commit"
                      failifexecutionfails="false">
                  <arg line="--git-dir=.git rev-parse --short=12 HEAD"/>
                </exec>
                <echo file="${project.build.outputDirectory}/commit" message="${commit}"/>
              </target>
            </configuration>
          </execution>
          <!-- For test-fixtures/simulate. The JAR will not do: it lacks what only the tests use. -->
          <execution>
            <id>test-classpath</id>
            <phase>generate-test-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <echo file="${project.build.directory}/test.classpath" message="${toString:maven.test.classpath}"/>
              </target>
            </configuration>
          </execution>
          <!-- Copies the libraries' licences and notices, which would overwrite each other in one JAR. ContentJarTest
               fails for one that is missing here. -->
          <execution>
            <id>licenses</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <macrodef name="texts">
                  <attribute name="group"/>
                  <attribute name="of"/>
                  <sequential>
                    <unzip src="${@{group}:@{of}:jar}" dest="${licenses.folder}/@{of}">
                      <patternset includes="META-INF/LICENSE*,META-INF/NOTICE*"/>
                      <flattenmapper/>
                    </unzip>
                  </sequential>
                </macrodef>
                <texts group="com.google.guava" of="failureaccess"/>
                <texts group="com.google.guava" of="guava"/>
                <texts group="commons-io" of="commons-io"/>
                <texts group="org.apache.commons" of="commons-compress"/>
                <texts group="org.apache.commons" of="commons-exec"/>
                <texts group="org.apache.commons" of="commons-lang3"/>
                <texts group="org.bouncycastle" of="bcpkix-jdk18on"/>
                <texts group="org.bouncycastle" of="bcprov-jdk18on"/>
                <texts group="org.bouncycastle" of="bcutil-jdk18on"/>
                <texts group="org.slf4j" of="slf4j-api"/>
                <texts group="org.slf4j" of="slf4j-nop"/>
                <!-- protobuf has its licence only in the comment at the top of its .proto files. -->
                <concat destfile="${licenses.folder}/protobuf-java/LICENSE">
                  <zipentry zipfile="${com.google.protobuf:protobuf-java:jar}" name="google/protobuf/any.proto"/>
                  <filterchain>
                    <tokenfilter>
                      <filetokenizer/>
                      <replaceregex pattern="\nsyntax = .*" flags="s"/>
                      <replaceregex pattern="^// ?" flags="gm"/>
                    </tokenfilter>
                  </filterchain>
                </concat>
                <!-- This is the program's own licence, and that of all libraries that bring no text. -->
                <copy file="${project.basedir}/../LICENSE" tofile="${licenses.folder}/Apache-2.0.txt"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Lists each library with the version and the licence from its POM. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>license-maven-plugin</artifactId>
        <executions>
          <execution>
            <phase>prepare-package</phase>
            <goals>
              <goal>add-third-party</goal>
            </goals>
            <configuration>
              <outputDirectory>${licenses.folder}</outputDirectory>
              <force>true</force>
              <failOnMissing>true</failOnMissing>
              <excludedScopes>test,provided</excludedScopes>
              <!-- The shade plugin leaves these out. -->
              <excludedGroups>com.fasterxml.jackson.core|commons-codec|dev.failsafe|io.vertx|javax.annotation</excludedGroups>
              <excludedArtifacts>jetcd-core</excludedArtifacts>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <argLine>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</argLine>
          <!-- If one of these is set, the JVM prints a line that would get into the output that tests read. -->
          <excludedEnvironmentVariables>JAVA_TOOL_OPTIONS,JDK_JAVA_OPTIONS,_JAVA_OPTIONS</excludedEnvironmentVariables>
          <jvm>${project.basedir}/../test-fixtures/offline/bin/java</jvm>
          <environmentVariables>
            <JAVA_OF_MAVEN>${java.home}</JAVA_OF_MAVEN>
          </environmentVariables>
          <!-- Test classes run in parallel, but in separate processes, since some of them capture standard output. -->
          <forkCount>${unit.forks}</forkCount>
          <excludedGroups>${unit.left.out}</excludedGroups>
          <excludes>
            <exclude>**/hosts/*HostsTest.java</exclude>
            <exclude>**/*JarTest.java</exclude>
          </excludes>
        </configuration>
      </plugin>
      <!-- *HostsTest in the package hosts are end-to-end tests of the packaged JAR on the test hosts. *JarTest are other
           tests that need the JAR or take long. -->
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
            <!-- `mvn verify` runs none of them, unless -Dit.test names a class. ./test calls the goals itself. -->
            <configuration>
              <includes>
                <include>none</include>
              </includes>
            </configuration>
          </execution>
        </executions>
        <configuration>
          <includes>
            <include>**/hosts/*HostsTest.java</include>
            <include>**/*JarTest.java</include>
          </includes>
          <groups>${part}</groups>
          <reportsDirectory>${it.reports}</reportsDirectory>
          <summaryFile>${it.reports}/failsafe-summary.xml</summaryFile>
          <argLine>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</argLine>
          <classesDirectory>${project.build.outputDirectory}</classesDirectory>
          <excludedEnvironmentVariables>JAVA_TOOL_OPTIONS,JDK_JAVA_OPTIONS,_JAVA_OPTIONS</excludedEnvironmentVariables>
          <jvm>${project.basedir}/../test-fixtures/offline/bin/java</jvm>
          <environmentVariables>
            <JAVA_OF_MAVEN>${java.home}</JAVA_OF_MAVEN>
          </environmentVariables>
          <!-- These tests mostly wait, and each class has its own hosts. So several classes run at the same time,
               starting with the longest ones (@Order). -->
          <properties>
            <configurationParameters>
              junit.jupiter.execution.parallel.enabled = true
              junit.jupiter.execution.parallel.mode.default = same_thread
              junit.jupiter.execution.parallel.mode.classes.default = concurrent
              junit.jupiter.execution.parallel.config.strategy = dynamic
              junit.jupiter.execution.parallel.config.dynamic.factor = ${classes.per.core}
              junit.jupiter.execution.parallel.config.dynamic.max-pool-size-factor = 1
              junit.jupiter.testclass.order.default = org.junit.jupiter.api.ClassOrderer$OrderAnnotation
            </configurationParameters>
          </properties>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <!-- Without this, a second build without `clean` would shade the JAR that is already shaded. -->
          <forceCreation>true</forceCreation>
          <archive>
            <addMavenDescriptor>false</addMavenDescriptor>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <!-- Leaves out classes that nothing refers to, because the JVM reads the JAR's whole directory at every
                   start. ContentJarTest checks that nothing is missing. -->
              <minimizeJar>true</minimizeJar>
              <!-- jetcd's client and the libraries that only this client needs. The program uses just jetcd's stubs. -->
              <artifactSet>
                <excludes>
                  <exclude>com.fasterxml.jackson.core:*</exclude>
                  <exclude>commons-codec:*</exclude>
                  <exclude>dev.failsafe:*</exclude>
                  <exclude>io.etcd:jetcd-core</exclude>
                  <exclude>io.vertx:*</exclude>
                  <exclude>javax.annotation:*</exclude>
                </excludes>
              </artifactSet>
              <!-- From Java 24 on, the JVM prints a warning when a library uses this class. protobuf, Netty and Guava work
                   without it if they cannot find it, so they are made to look for a class that does not exist. -->
              <relocations>
                <relocation>
                  <pattern>sun.misc.Unsafe</pattern>
                  <shadedPattern>io.github.etcdbootstrap.no.Unsafe</shadedPattern>
                </relocation>
              </relocations>
              <transformers>
                <!-- gRPC finds its name resolvers and load balancers with ServiceLoader. Without this, calls hang. -->
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>io.github.etcdbootstrap.cli.Launcher</mainClass>
                  <manifestEntries>
                    <Implementation-Version>${project.version}</Implementation-Version>
                  </manifestEntries>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheLicenseResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheNoticeResourceTransformer">
                  <addHeader>false</addHeader>
                </transformer>
              </transformers>
              <filters>
                <!-- protobuf looks up these classes by name. -->
                <filter>
                  <artifact>com.google.protobuf:*</artifact>
                  <excludeDefaults>false</excludeDefaults>
                  <includes>
                    <include>com/google/protobuf/DescriptorMessageInfoFactory*</include>
                    <include>com/google/protobuf/ExtensionSchemaFull*</include>
                    <include>com/google/protobuf/MapFieldSchemaFull*</include>
                    <include>com/google/protobuf/NewInstanceSchemaFull*</include>
                    <include>com/google/protobuf/UnknownFieldSetSchema*</include>
                  </includes>
                </filter>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>META-INF/*.SF</exclude>
                    <exclude>META-INF/*.RSA</exclude>
                    <exclude>META-INF/*.DSA</exclude>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                    <exclude>META-INF/INDEX.LIST</exclude>
                    <exclude>META-INF/maven/**</exclude>
                    <exclude>META-INF/native-image/**</exclude>
                    <exclude>META-INF/proguard/**</exclude>
                    <exclude>META-INF/services/java.security.Provider</exclude>
                    <exclude>META-INF/services/reactor.*</exclude>
                    <exclude>META-INF/versions/**</exclude>
                    <exclude>**/CertPathReviewerMessages*.properties</exclude>
                    <exclude>**/module-info.class</exclude>
                    <exclude>**/*.proto</exclude>
                  </excludes>
                </filter>
              </filters>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Fails if the outcome of a command is not used. Error Prone makes no other check. -->
    <profile>
      <id>unused-outcomes</id>
      <activation>
        <property>
          <name>all-tests</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <!-- The plugin uses javac's own classes, which only a new JVM can open to it. -->
                  <fork>true</fork>
                  <executable>${java.home}/bin/javac</executable>
                  <compilerArgs combine.children="append">
                    <arg>-proc:none</arg>
                    <arg>-XDcompilePolicy=simple</arg>
                    <arg>--should-stop=ifError=FLOW</arg>
                    <arg>-Xplugin:ErrorProne -XepDisableAllChecks -Xep:CheckReturnValue:ERROR -Xep:ObjectToString:ERROR</arg>
                    <arg>-J-XX:TieredStopAtLevel=1</arg>
                    <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
                    <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
                    <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
                    <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
                    <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
                    <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
                    <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
                    <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
                    <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
                    <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
                  </compilerArgs>
                  <annotationProcessorPaths>
                    <path>
                      <groupId>com.google.errorprone</groupId>
                      <artifactId>error_prone_core</artifactId>
                      <version>${error-prone.version}</version>
                    </path>
                  </annotationProcessorPaths>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Without -Dall-tests, the build needs only a JDK and Maven. -->
    <profile>
      <id>portable-tests</id>
      <activation>
        <property>
          <name>!all-tests</name>
        </property>
      </activation>
      <properties>
        <unit.left.out>slow,extended,fleet</unit.left.out>
        <unit.forks>1C</unit.forks>
      </properties>
      <build>
        <plugins>
          <!-- javac needs half the CPU time with the JVM's quick compiler alone. ./test sets that for all of Maven. -->
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <fork>true</fork>
              <executable>${java.home}/bin/javac</executable>
              <compilerArgs combine.children="append">
                <arg>-J-XX:TieredStopAtLevel=1</arg>
              </compilerArgs>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- A class that -Dtest names runs even if it is slow. -->
    <profile>
      <id>named-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <unit.left.out/>
      </properties>
    </profile>
    <!-- Mutation testing with PIT. Run it with test-fixtures/mutate, which gives it only loopback. Each execution has the
         quick tests that are nearest to its classes. -->
    <profile>
      <id>pit</id>
      <properties>
        <pit.threads>2</pit.threads>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <version>${pitest.version}</version>
            <dependencies>
              <dependency>
                <groupId>org.pitest</groupId>
                <artifactId>pitest-junit5-plugin</artifactId>
                <version>${pitest-junit5-plugin.version}</version>
              </dependency>
            </dependencies>
            <configuration>
              <mutators>REMOVE_CONDITIONALS,CONDITIONALS_BOUNDARY,MATH,TRUE_RETURNS,FALSE_RETURNS,VOID_METHOD_CALLS</mutators>
              <threads>${pit.threads}</threads>
              <!-- A busy machine must not make a survivor look like an endless loop. -->
              <timeoutConstant>20000</timeoutConstant>
              <parseSurefireConfig>false</parseSurefireConfig>
              <jvmArgs>-XX:TieredStopAtLevel=1,-XX:+UseSerialGC,-Xmx1g</jvmArgs>
              <outputFormats>HTML,CSV,XML</outputFormats>
              <reportsDirectory>${project.build.directory}/pit/${pit.part}</reportsDirectory>
            </configuration>
            <executions>
              <execution>
                <id>member</id>
                <configuration>
                  <targetClasses>*.member.membership.*,*.member.quorum.*</targetClasses>
                  <targetTests>*.member.membership.*,*.member.quorum.*,*.PlansForPitTest,*.NearMissesTest</targetTests>
                  <!-- The first three only choose words, and the last one is in the part `restore`. -->
                  <excludedClasses>*.DefaultRefusal,*.AlarmAdvice,*.AlarmSteps,*.RestoreCheck</excludedClasses>
                </configuration>
              </execution>
              <execution>
                <id>gate</id>
                <configuration>
                  <targetClasses>*.owner.up.gate.*</targetClasses>
                  <targetTests>*.MemberGateTest,*.K3sPermitTest</targetTests>
                  <!-- These act on a permit, or foresee one in a plan. -->
                  <excludedClasses>*.K3sScript,*.K3sAction,*.StopPermit,*.ErasePermit</excludedClasses>
                  <excludedMethods>*foresee*,*rollout*,*isOtherNodeSick*,mayRestartSilentNode</excludedMethods>
                </configuration>
              </execution>
              <execution>
                <id>restore</id>
                <configuration>
                  <targetClasses>*.OldVoters,*.SurvivorsList,*.OtherVoters,*.RestoreCheck</targetClasses>
                  <targetTests>*.RestoreWithoutLinesTest,*.RestorePromptTest,*.RestoreCheckTest,*.member.command.Restore*</targetTests>
                </configuration>
              </execution>
              <execution>
                <id>seed</id>
                <configuration>
                  <targetClasses>*.SeedIntake,*.SeedMerge,*.RecordedFiles,*.HostCopies,*.CertificateChoice,*.KeyOrder,*.TokenVote</targetClasses>
                  <targetTests>*.SeedChoicesTest,*.SeedWritesTest</targetTests>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
